import type { StatusShape, StatusTone } from './StatusIcon.tsx'

interface StatusAppearance {
  readonly shape: StatusShape
  readonly tone: StatusTone
}

const APPEARANCES: Readonly<Record<string, StatusAppearance>> = {
  online: { shape: 'disc', tone: 'good' },
  offline: { shape: 'cross', tone: 'bad' },
  running: { shape: 'disc', tone: 'good' },
  stopped: { shape: 'square', tone: 'off' },
  starting: { shape: 'ring', tone: 'info' },
  restarting: { shape: 'triangle', tone: 'bad' },
  finished: { shape: 'square', tone: 'off' },
  paused: { shape: 'bars', tone: 'info' },
  suspended: { shape: 'moon', tone: 'info' },
  available: { shape: 'disc', tone: 'good' },
  unavailable: { shape: 'cross', tone: 'bad' },
  missing: { shape: 'triangle', tone: 'warn' },
  info: { shape: 'ring', tone: 'info' },
  warning: { shape: 'triangle', tone: 'warn' },
  error: { shape: 'cross', tone: 'bad' },
  critical: { shape: 'triangle', tone: 'bad' },
  good: { shape: 'disc', tone: 'good' },
  notice: { shape: 'ring', tone: 'info' },
  ok: { shape: 'disc', tone: 'good' },
  healthy: { shape: 'disc', tone: 'good' },
  degraded: { shape: 'triangle', tone: 'warn' },
  unhealthy: { shape: 'cross', tone: 'bad' },
  failed: { shape: 'cross', tone: 'bad' },
  passing: { shape: 'disc', tone: 'good' },
  failing: { shape: 'cross', tone: 'bad' },
  overdue: { shape: 'triangle', tone: 'warn' },
  damaged: { shape: 'cross', tone: 'bad' },
  faulted: { shape: 'cross', tone: 'bad' },
}

const UNKNOWN_STATUS: StatusAppearance = { shape: 'question', tone: 'warn' }

export const hasStatusAppearance = (status: string): boolean =>
  status === 'unknown' || Object.hasOwn(APPEARANCES, status)

export const statusAppearance = (status: string): StatusAppearance => APPEARANCES[status] ?? UNKNOWN_STATUS
