import type { ApprovalView, BreakGlassView, KillSwitchView } from '../../contract/rest.gen.ts'
import { createStore } from '../../lib/createStore.ts'

export type { ApprovalView }

interface GateState {
  /** Null until loaded, and for users who cannot approve. */
  readonly pendingApprovals: readonly ApprovalView[] | null
  /** Why the state could not be loaded. */
  readonly error: string | null
  readonly killSwitch: KillSwitchView | null
  /** May include sessions that have expired since they were loaded. */
  readonly breakGlassSessions: readonly BreakGlassView[]
}

export const useGateStore = createStore<GateState>('gate', () => ({
  pendingApprovals: null,
  error: null,
  killSwitch: null,
  breakGlassSessions: [],
}))

export const useKillSwitchActive = (): boolean => useGateStore((gate) => gate.killSwitch?.active ?? false)

/** The approvals that can still be decided, ordered by expiry. */
export const selectOpenApprovals = (
  approvals: readonly ApprovalView[],
  now: number,
): readonly ApprovalView[] =>
  approvals
    .filter(({ state, expiresAt }) => state === 'requested' && Date.parse(expiresAt) > now)
    .sort((a, b) => Date.parse(a.expiresAt) - Date.parse(b.expiresAt))
