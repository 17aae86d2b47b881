import type { BadgeTone } from '../../../components/status/Badge.tsx'
import { capitalize } from '../../../lib/format.ts'
import type { DiskInfo, OsdRow, ServiceInfo } from '../api.ts'

export interface Health {
  readonly label: string
  readonly tone: BadgeTone
}

const UNKNOWN_HEALTH: Health = { label: 'Unknown', tone: 'neutral' }

export const toRowTone = ({ tone }: Health) => (tone === 'bad' || tone === 'warn' ? tone : undefined)

export const percentToFraction = (percent: number | null | undefined): number | null =>
  percent == null ? null : percent / 100

export function getDiskHealth({ smartHealth, smartWarnings, poolWarnings }: DiskInfo): Health {
  const result = smartHealth?.toUpperCase() ?? 'UNKNOWN'
  const hasPassed = result === 'PASSED' || result === 'OK'
  if (!hasPassed && result !== 'UNKNOWN') {
    return { label: 'Failed', tone: 'bad' }
  }
  if (smartWarnings?.length || poolWarnings?.length) {
    return { label: 'Warning', tone: 'warn' }
  }
  return hasPassed ? { label: 'Passed', tone: 'ok' } : UNKNOWN_HEALTH
}

/** The used fraction of an SSD's rated life. */
export const getDiskWear = ({ lifeLeftPercent }: DiskInfo): number | null =>
  lifeLeftPercent == null ? null : (100 - lifeLeftPercent) / 100

const cephHealth: Readonly<Record<string, Health>> = {
  HEALTH_OK: { label: 'Healthy', tone: 'ok' },
  HEALTH_WARN: { label: 'Warning', tone: 'warn' },
  HEALTH_ERR: { label: 'Error', tone: 'bad' },
}

export const getCephHealth = (health: string | null | undefined): Health =>
  cephHealth[health ?? ''] ?? UNKNOWN_HEALTH

export function getOsdHealth(osd: OsdRow): Health {
  if (osd.status !== 'up' && osd.status !== 'down') {
    return UNKNOWN_HEALTH
  }
  const state = capitalize(osd.status)
  const membership = osd.in ? 'in' : 'out'
  const label = osd.in == null ? state : `${state}, ${membership}`
  if (osd.status === 'down') {
    return { label, tone: 'bad' }
  }
  return { label, tone: osd.in === false ? 'warn' : 'ok' }
}

export function getServiceHealth({ state, activeState, unitState }: ServiceInfo): Health {
  if (unitState === 'not-found') {
    return { label: 'Not installed', tone: 'neutral' }
  }
  if (state === 'failed' || activeState === 'failed') {
    return { label: 'Failed', tone: 'bad' }
  }
  if (state === 'running' || activeState === 'active') {
    return { label: state === 'running' ? 'Running' : 'Active', tone: 'ok' }
  }
  if (state === 'dead' || state === 'stopped') {
    return { label: 'Stopped', tone: unitState === 'enabled' ? 'warn' : 'neutral' }
  }
  return state ? { label: capitalize(state), tone: 'neutral' } : UNKNOWN_HEALTH
}
