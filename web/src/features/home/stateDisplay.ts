import type { HomeLinkView, LockState, PersonView, PresenceState } from '../../contract/rest.gen.ts'

interface StateDisplay {
  readonly shape: 'disc' | 'ring' | 'triangle' | 'question' | 'moon' | 'spin'
  readonly tone: 'good' | 'info' | 'warn' | 'bad' | 'off'
  readonly text: string
}

const locks: Readonly<Record<LockState, StateDisplay>> = {
  locked: { shape: 'disc', tone: 'good', text: 'Locked' },
  unlocked: { shape: 'ring', tone: 'warn', text: 'Unlocked' },
  locking: { shape: 'spin', tone: 'info', text: 'Locking' },
  unlocking: { shape: 'spin', tone: 'info', text: 'Unlocking' },
  jammed: { shape: 'triangle', tone: 'bad', text: 'Jammed' },
  open: { shape: 'ring', tone: 'warn', text: 'Open' },
  unknown: { shape: 'question', tone: 'off', text: 'Unknown' },
}

const people: Readonly<Record<PresenceState, StateDisplay>> = {
  home: { shape: 'disc', tone: 'good', text: 'At home' },
  justArrived: { shape: 'disc', tone: 'good', text: 'Just arrived' },
  justLeft: { shape: 'ring', tone: 'info', text: 'Just left' },
  away: { shape: 'ring', tone: 'off', text: 'Away' },
  extendedAway: { shape: 'moon', tone: 'off', text: 'Extended absence' },
}

const unknownPresence: StateDisplay = { shape: 'question', tone: 'off', text: 'Unknown' }

export const lockStateDisplay = (state: LockState): StateDisplay => locks[state]

export const presenceDisplay = ({ state }: PersonView): StateDisplay =>
  state === null ? unknownPresence : people[state]

/** The reason why the data may be out of date, or null while Home Assistant is connected. */
export const getStaleReason = ({ state, reason }: HomeLinkView): string | null =>
  state === 'online' || state === 'none' ? null : (reason ?? 'Connecting to Home Assistant…')

export const formatTemperature = (degrees: number | null, unit: string): string =>
  degrees === null ? 'unknown' : `${Math.round(degrees * 10) / 10} ${unit}`
