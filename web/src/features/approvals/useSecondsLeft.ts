import { useClockStore } from '../../lib/clockStore.ts'

/** Counts down to an ISO time, and stops at zero. */
export const useSecondsLeft = (until: string): number =>
  useClockStore(({ now }) => Math.max(0, Math.ceil((Date.parse(until) - now) / 1_000)))
