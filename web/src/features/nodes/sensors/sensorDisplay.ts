import type { BadgeTone } from '../../../components/status/Badge.tsx'
import type { SensorKind, SensorReading, SensorState } from '../../../contract/rest.gen.ts'
import { formatCelsius, formatWatts, UNKNOWN } from '../../../lib/format.ts'

type Format = (value: number | null) => string

const formatWholeCelsius: Format = (celsius) => formatCelsius(celsius === null ? null : Math.round(celsius))

const formatRpm: Format = (rpm) => (rpm === null ? UNKNOWN : `${Math.round(rpm)} RPM`)

export const SENSOR_FORMATS: Readonly<Record<SensorKind, Format>> = {
  cpu: formatWholeCelsius,
  nvme: formatWholeCelsius,
  disk: formatWholeCelsius,
  other: formatWholeCelsius,
  fan: formatRpm,
  power: formatWatts,
}

/** Null for a state that needs no badge. */
export const SENSOR_STATES: Readonly<Record<SensorState, { label: string; tone: BadgeTone } | null>> = {
  unknown: { label: 'Unknown', tone: 'neutral' },
  ok: null,
  noLimit: null,
  warning: { label: 'Too hot', tone: 'warn' },
  critical: { label: 'Critical', tone: 'bad' },
  idle: { label: 'Idle', tone: 'neutral' },
  unused: { label: 'Not in use', tone: 'neutral' },
  stopped: { label: 'Stopped', tone: 'warn' },
}

export function describeLimits({ kind, state, limits }: SensorReading): string | null {
  if (kind === 'disk' && state === 'idle') {
    return 'Not read, so that the disk can sleep'
  }
  if (!limits) {
    return null
  }
  const source = limits.fromDevice ? 'Device limits' : 'Default limits'
  return `${source}: ${limits.warningCelsius} and ${formatCelsius(limits.criticalCelsius)}`
}
