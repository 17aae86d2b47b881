import { create } from 'zustand'
import type { ApprovalView, BreakGlassView, KillSwitchView } from '../../contract/rest.gen.ts'

export type { ApprovalView }

/** What the safety gate says by itself: who waits for a person, and whether anything may be changed at all. */
export const useGateStore = create<{
  /** Null until they are known, and for who may not decide. */
  readonly pendingApprovals: readonly ApprovalView[] | null
  /** Why they could not be read. */
  readonly error: string | null
  readonly killSwitch: KillSwitchView | null
  /** Who has broken the glass, as it was read last; a time that is over is for the clock to see. */
  readonly breakGlassSessions: readonly BreakGlassView[]
}>(() => ({ pendingApprovals: null, error: null, killSwitch: null, breakGlassSessions: [] }))

export const useKillSwitchActive = (): boolean => useGateStore((gate) => gate.killSwitch?.active ?? false)

/** Those that can still be decided, the one that expires first on top. */
export const selectOpenApprovals = (waiting: readonly ApprovalView[], now: number): readonly ApprovalView[] =>
  waiting
    .filter(({ state, expiresAt }) => state === 'requested' && Date.parse(expiresAt) > now)
    .sort((a, b) => Date.parse(a.expiresAt) - Date.parse(b.expiresAt))
