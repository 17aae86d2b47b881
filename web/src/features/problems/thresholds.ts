import type { AlertThreshold, MeasureSettings, MonitorSettings } from '../../contract/rest.gen.ts'
import { capitalize, formatCount } from '../../lib/format.ts'

export interface ThresholdChange {
  readonly measure: string
  /** `CLUSTER TARGET`, or null for the default of all targets. */
  readonly target: string | null
  /** Null removes the threshold. */
  readonly threshold: AlertThreshold | null
}

const MEASURE_NAMES: Readonly<Record<string, string>> = {
  'node-processor': 'Node CPU',
  'node-load': 'Node load per core',
  storage: 'Storage usage',
  certificate: 'Certificate expiry',
  'storage-days-left': 'Time until storage is full',
  'guest-disk-days-left': 'Time until guest disk is full',
  'task-hours': 'Task duration',
}

export const GUEST_DISK = 'guest-disk'
const FILE_SYSTEM_PREFIX = `${GUEST_DISK}:`

/** The name under which a guest's settings hold the thresholds of one file system. */
export const getFileSystemMeasure = (mountPoint: string): string => FILE_SYSTEM_PREFIX + mountPoint

export const getBaseMeasure = (name: string): string =>
  name.startsWith(FILE_SYSTEM_PREFIX) ? GUEST_DISK : name

export const formatMeasureName = (name: string): string =>
  name.startsWith(FILE_SYSTEM_PREFIX)
    ? `File system ${name.slice(FILE_SYSTEM_PREFIX.length)}`
    : (MEASURE_NAMES[name] ?? capitalize(name.replaceAll('-', ' ')))

function formatValue(value: number | null, unit: string): string {
  if (value === null) {
    return 'off'
  }
  if (unit === 'days' || unit === 'hours') {
    return formatCount(value, unit.slice(0, -1))
  }
  return unit === '%' ? `${value}%` : `${value} ${unit}`
}

export function formatThreshold(
  threshold: AlertThreshold,
  { unit, usual: defaults }: Pick<MeasureSettings, 'unit' | 'usual'>,
): string {
  if (threshold.ignored) {
    return 'Ignored'
  }
  const minutes = threshold.forMinutes ?? defaults.forMinutes
  const warning = formatValue(threshold.warning ?? defaults.warning, unit)
  const critical = formatValue(threshold.critical ?? defaults.critical, unit)
  return `Warning: ${warning} · Critical: ${critical}${minutes ? ` · After ${minutes} min` : ''}`
}

/** Returns undefined for an empty field, which keeps the default, and null for text that is not a number. */
export function parseThreshold(text: string): number | null | undefined {
  if (text.trim() === '') {
    return undefined
  }
  const value = Number(text.trim().replace(',', '.'))
  return Number.isFinite(value) ? value : null
}

/** Moves the clear threshold together with the alert threshold, so that the hysteresis stays the same. */
export function getClearThreshold(
  value: number | null,
  previous: number | null,
  previousClear: number | null,
): number | null {
  if (value === null || previous === null || previousClear === null) {
    return null
  }
  return Math.max(0, Math.round((value + previousClear - previous) * 100) / 100)
}

function withEntry<T>(record: Readonly<Record<string, T>>, key: string, value: T | null): Record<string, T> {
  const { [key]: _, ...others } = record
  return value === null ? others : { ...others, [key]: value }
}

export function applyThresholdChange(
  settings: MonitorSettings,
  { measure, target, threshold }: ThresholdChange,
): MonitorSettings {
  if (target === null) {
    return { ...settings, limits: withEntry(settings.limits, measure, threshold) }
  }
  const overrides = withEntry(settings.targets[target] ?? {}, measure, threshold)
  return {
    ...settings,
    targets: withEntry(settings.targets, target, Object.keys(overrides).length > 0 ? overrides : null),
  }
}
