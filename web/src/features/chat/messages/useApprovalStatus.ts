import { skipToken, useQuery } from '@tanstack/react-query'
import { useEffect } from 'react'
import type { ApprovalState, ApprovalView } from '../../../contract/rest.gen.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { useClockStore } from '../../../lib/clockStore.ts'
import { getApproval } from '../../actions/api.ts'
import { useGateStore } from '../../safety/store.ts'

export interface ApprovalStatus {
  /** Null if the request can no longer be decided, or the user may not decide it. */
  readonly approval: ApprovalView | null
  /** Null while the state is unknown. */
  readonly state: ApprovalState | 'gone' | null
  /** The audit ID of the run that the approval has started. */
  readonly run: string | null
}

/** The current state of an approval that an answer requested. */
export function useApprovalStatus(id: string | null): ApprovalStatus {
  // The list is null for users who may not approve.
  const pendingApprovals = useGateStore((gate) => (id === null ? null : gate.pendingApprovals))
  const pending = pendingApprovals?.find((approval) => approval.id === id)
  const needsLookup = id !== null && pendingApprovals !== null && !pending
  const { data, error, refetch } = useQuery({
    queryKey: ['chatApproval', null, id],
    queryFn: needsLookup ? () => getApproval(id) : skipToken,
  })
  const mayBeOutdated = needsLookup && data?.state === 'requested'
  useEffect(() => {
    if (pendingApprovals && mayBeOutdated) {
      void refetch()
    }
  }, [pendingApprovals, mayBeOutdated, refetch])
  const approval = pending ?? data
  const isExpired = useClockStore(
    ({ now }) => approval?.state === 'requested' && Date.parse(approval.expiresAt) <= now,
  )
  if (!approval) {
    return { approval: null, state: describeError(error).status === 404 ? 'gone' : null, run: null }
  }
  const state = isExpired ? 'expired' : approval.state
  return { approval: state === 'requested' ? approval : null, state, run: approval.run }
}
