import type { StatusShape, StatusTone } from '../../components/status/StatusIcon.tsx'
import type { LiveStatus } from './liveStatus.ts'

export const liveStatusAppearance: Readonly<
  Record<LiveStatus, { shape: StatusShape; tone: StatusTone; word: string }>
> = {
  connecting: { shape: 'spin', tone: 'info', word: 'Connecting' },
  waiting: { shape: 'spin', tone: 'info', word: 'Waiting' },
  idle: { shape: 'ring', tone: 'off', word: 'No clusters' },
  paused: { shape: 'bars', tone: 'info', word: 'Paused' },
  live: { shape: 'disc', tone: 'good', word: 'Live' },
  stale: { shape: 'triangle', tone: 'warn', word: 'Stale' },
  unreachable: { shape: 'cross', tone: 'bad', word: 'Unreachable' },
  reconnecting: { shape: 'spin', tone: 'warn', word: 'Reconnecting' },
}
