import type { AuditFilter } from './api.ts'

export const EMPTY_AUDIT_FILTER: AuditFilter = {
  actor: '',
  tool: '',
  verdict: '',
  text: '',
  from: '',
  until: '',
}

function startOfDay(day: string, offsetDays: number): string {
  const date = new Date(`${day}T00:00`)
  if (Number.isNaN(date.getTime())) {
    return ''
  }
  date.setDate(date.getDate() + offsetDays)
  return date.toISOString()
}

/** Converts the form's local dates, both inclusive, to timestamps. */
export const toAuditFilter = ({ from, until, ...rest }: AuditFilter): AuditFilter => ({
  ...rest,
  from: startOfDay(from, 0),
  until: startOfDay(until, 1),
})

/** A truncated export ends with a `{"next":N}` line. */
export const isExportTruncated = (lines: string): boolean =>
  /^\{"next":\d+\}$/.test(lines.slice(lines.trimEnd().lastIndexOf('\n') + 1).trim())
