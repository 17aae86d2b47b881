import { Badge, type BadgeTone } from '../../components/status/Badge.tsx'
import type { HaGuestView, HaHealth, ReplicationState } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'
import type { Recovery } from './api.ts'

const HA_TONES: Readonly<Record<HaHealth, BadgeTone>> = {
  failed: 'bad',
  unknown: 'warn',
  changing: 'info',
  inactive: 'neutral',
  ok: 'ok',
}

const HA_LABELS: Readonly<Record<string, string>> = {
  fence: 'Fencing',
  freeze: 'Frozen',
  ignore: 'Ignored',
  migrate: 'Migrating',
  recovery: 'Recovering',
  relocate: 'Relocating',
  request_start: 'Starting',
  request_start_balance: 'Starting',
  request_stop: 'Stopping',
}

const REPLICATION_TONES: Readonly<Record<ReplicationState, BadgeTone>> = {
  failed: 'bad',
  unknown: 'warn',
  overdue: 'warn',
  disabled: 'warn',
  removing: 'neutral',
  waiting: 'info',
  running: 'info',
  ok: 'ok',
}

const OUTCOMES = {
  down: { text: 'Stays down', tone: 'bad' },
  unknown: { text: 'May not start', tone: 'warn' },
  restarts: { text: 'Restarts', tone: 'ok' },
  stopped: { text: 'Already stopped', tone: 'neutral' },
} as const

export function HaBadge({ guest: { state, health } }: { readonly guest: HaGuestView }) {
  return <Badge tone={HA_TONES[health]}>{HA_LABELS[state ?? ''] ?? capitalize(state ?? 'unknown')}</Badge>
}

export function ReplicationBadge({ state }: { readonly state: ReplicationState }) {
  return <Badge tone={REPLICATION_TONES[state]}>{state === 'ok' ? 'OK' : capitalize(state)}</Badge>
}

export function OutcomeBadge({ outcome }: Pick<Recovery, 'outcome'>) {
  return <Badge tone={OUTCOMES[outcome].tone}>{OUTCOMES[outcome].text}</Badge>
}
