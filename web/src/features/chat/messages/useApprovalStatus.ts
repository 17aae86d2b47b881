import { useEffect } from 'react'
import { getApproval as read } from '../../actions/api.ts'
import type { ApprovalState, ApprovalView } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useClockStore } from '../../../lib/clockStore.ts'
import { useGateStore } from '../../approvals/store.ts'

export interface ApprovalStatus {
  /** Null for what can no longer be decided, and for who may not decide. */
  readonly approval: ApprovalView | null
  /** Null while it is not known. */
  readonly state: ApprovalState | 'gone' | null
}

/** How a call stands that waited for a person when its answer was given; null asks nothing. */
export function useApprovalStatus(id: string | null): ApprovalStatus {
  // Whoever may not decide is not told who waits.
  const waiting = useGateStore((gate) => (id === null ? null : gate.pendingApprovals))
  const listed = waiting?.find((each) => each.id === id)
  const asks = id !== null && waiting !== null && !listed
  const { value, refusal, reload } = useAnswer(asks ? `approval ${id}` : null, () => read(id ?? ''))
  const known = listed ?? value
  const stale = asks && value?.state === 'requested'
  useEffect(() => {
    if (waiting && stale) {
      reload()
    }
  }, [waiting, stale, reload])
  const late = useClockStore(({ now }) => known?.state === 'requested' && Date.parse(known.expiresAt) <= now)
  if (!known) {
    return { approval: null, state: refusal?.status === 404 ? 'gone' : null }
  }
  const state = late ? 'expired' : known.state
  return { approval: state === 'requested' ? known : null, state }
}
