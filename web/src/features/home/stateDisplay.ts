import type { HomeLinkView, LockState, PersonView, PresenceState } from '../../contract/rest.gen.ts'

interface Face {
  readonly shape: 'disc' | 'ring' | 'triangle' | 'question' | 'moon' | 'spin'
  readonly tone: 'good' | 'info' | 'warn' | 'bad' | 'off'
  readonly text: string
}

const locks: Readonly<Record<LockState, Face>> = {
  locked: { shape: 'disc', tone: 'good', text: 'locked' },
  unlocked: { shape: 'ring', tone: 'warn', text: 'unlocked' },
  locking: { shape: 'spin', tone: 'info', text: 'is being locked' },
  unlocking: { shape: 'spin', tone: 'info', text: 'is being unlocked' },
  jammed: { shape: 'triangle', tone: 'bad', text: 'jammed' },
  open: { shape: 'ring', tone: 'warn', text: 'open' },
  unknown: { shape: 'question', tone: 'off', text: 'unknown' },
}

const people: Readonly<Record<PresenceState, Face>> = {
  home: { shape: 'disc', tone: 'good', text: 'at home' },
  justArrived: { shape: 'disc', tone: 'good', text: 'has just arrived' },
  justLeft: { shape: 'ring', tone: 'info', text: 'has just left' },
  away: { shape: 'ring', tone: 'off', text: 'away' },
  extendedAway: { shape: 'moon', tone: 'off', text: 'away for a while' },
}

const nowhere: Face = { shape: 'question', tone: 'off', text: 'not known' }

export const lockStateDisplay = (state: LockState): Face => locks[state]

export const presenceDisplay = ({ state }: PersonView): Face => (state === null ? nowhere : people[state])

/** Why what is shown may not be so any more; null while Home Assistant tells. */
export const getStaleReason = ({ state, why }: HomeLinkView): string | null =>
  state === 'online' || state === 'none' ? null : (why ?? 'Home Assistant is being asked.')

/** Degrees in the unit of the house. */
export const formatTemperature = (degrees: number | null, unit: string): string =>
  degrees === null ? 'unknown' : `${Math.round(degrees * 10) / 10} ${unit}`
