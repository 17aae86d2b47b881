import type { BadgeTone } from '../../components/status/Badge.tsx'
import type { StatusShape, StatusTone } from '../../components/status/StatusIcon.tsx'
import type { UpsState, UpsStatus, UpsTestResult } from '../../contract/rest.gen.ts'
import { formatDuration, UNKNOWN } from '../../lib/format.ts'

export const UPS_SETTINGS_PATH = '/settings/ups'

interface StateDisplay {
  readonly label: string
  readonly tone: BadgeTone
  readonly icon: { readonly shape: StatusShape; readonly tone: StatusTone }
}

export const UPS_STATES: Readonly<Record<UpsState, StateDisplay>> = {
  unknown: { label: 'Connecting…', tone: 'neutral', icon: { shape: 'question', tone: 'off' } },
  online: { label: 'On mains power', tone: 'ok', icon: { shape: 'disc', tone: 'good' } },
  onBattery: { label: 'On battery', tone: 'bad', icon: { shape: 'triangle', tone: 'bad' } },
  calibrating: { label: 'Testing its battery', tone: 'info', icon: { shape: 'ring', tone: 'info' } },
  off: { label: 'Outlets off', tone: 'warn', icon: { shape: 'square', tone: 'warn' } },
  noContact: { label: 'No contact', tone: 'warn', icon: { shape: 'question', tone: 'warn' } },
}

const WARNINGS = [
  ['lowBattery', 'Low battery'],
  ['replaceBattery', 'Replace battery'],
  ['overloaded', 'Overloaded'],
  ['bypass', 'Battery bypassed'],
  ['alarm', 'Alarm'],
] as const

export function listWarnings(ups: UpsStatus): string[] {
  const warnings = WARNINGS.filter(([flag]) => ups[flag]).map(([, text]) => text)
  const order = ups.forcedShutdownStale ? 'Old shutdown order (FSD)' : 'NUT has ordered a shutdown'
  return ups.forcedShutdown ? [...warnings, order] : warnings
}

export const formatWholePercent = (percent: number | null): string =>
  percent === null ? UNKNOWN : `${Math.round(percent)}%`

export function describeTest({ upsNames, upsName, status }: UpsTestResult): string {
  if (!status) {
    return `This server has several UPSes: ${upsNames.join(', ')}. Enter one of the names.`
  }
  const details = [
    UPS_STATES[status.state].label,
    status.chargePercent === null ? null : `${formatWholePercent(status.chargePercent)} charge`,
    status.runtimeSeconds === null ? null : `${formatDuration(status.runtimeSeconds)} runtime`,
    ...listWarnings(status),
  ]
  return `Connected to ${upsName}: ${details.filter(Boolean).join(' · ')}`
}
