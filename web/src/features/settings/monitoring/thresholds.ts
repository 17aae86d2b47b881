import type { AlertThreshold, MeasureSettings } from '../../../contract/rest.gen.ts'

const at = (value: number | null, unit: string) => (value === null ? 'never' : `${value} ${unit}`)

/** A limit as people say it. */
export function formatThreshold(
  limit: AlertThreshold,
  { unit, usual }: Pick<MeasureSettings, 'unit' | 'usual'>,
): string {
  const lasts = limit.forMinutes ?? usual.forMinutes
  const held = lasts ? ` for ${lasts} min` : ''
  return `warns at ${at(limit.warning ?? usual.warning, unit)}, critical at ${at(limit.critical ?? usual.critical, unit)}${held}`
}

/** An empty field leaves the usual value; null is what cannot be read as a number. */
export function parseThreshold(text: string): number | null | undefined {
  if (text.trim() === '') {
    return undefined
  }
  const value = Number(text.trim().replace(',', '.'))
  return Number.isFinite(value) ? value : null
}

/** Where an alert ends again: as far from its beginning as before, so that it does not come and go. */
export function getClearThreshold(value: number | null, was: number | null, end: number | null): number | null {
  if (value === null || was === null || end === null) {
    return null
  }
  return Math.max(0, Math.round((value + end - was) * 100) / 100)
}
