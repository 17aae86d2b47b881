import { useEffect } from 'react'
import { approval as read } from '../../api/gate.ts'
import type { ApprovalState, ApprovalView } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hub/useAnswer.ts'
import { useClock } from '../../stores/clock.ts'
import { useGate } from '../../stores/gate.ts'

export interface Wait {
  /** Null for what can no longer be decided, and for who may not decide. */
  readonly approval: ApprovalView | null
  /** Null while it is not known. */
  readonly state: ApprovalState | 'gone' | null
}

/** How a call stands that waited for a person when its answer was given; null asks nothing. */
export function useWait(id: string | null): Wait {
  // Whoever may not decide is not told who waits.
  const waiting = useGate((gate) => (id === null ? null : gate.waiting))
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
  const late = useClock(({ now }) => known?.state === 'requested' && Date.parse(known.expiresAt) <= now)
  if (!known) {
    return { approval: null, state: refusal?.status === 404 ? 'gone' : null }
  }
  const state = late ? 'expired' : known.state
  return { approval: state === 'requested' ? known : null, state }
}
