import { useState } from 'react'
import { cancelRun, getRun } from '../../actions/api.ts'
import { refusalOf, useAnswer } from '../../../hooks/useAnswer.ts'
import { useInterval } from '../../../hooks/useInterval.ts'
import { formatProgress } from '../../actions/runReport.ts'

const POLL_INTERVAL_MS = 1_000

interface Props {
  readonly auditId: string
  /** Names the action for screen readers. */
  readonly action: string
}

/** Live progress of an action that continues after its answer, with a button that cancels it. */
export function RunProgress({ auditId, action }: Props) {
  const { value, refusal, busy, reload } = useAnswer(`run ${auditId}`, () => getRun(auditId))
  const [cancelError, setCancelError] = useState<string | null>(null)
  const [isCancelled, setCancelled] = useState(false)
  const hasEnded = refusal?.status === 404 || (value !== null && value.outcome !== 'running')
  useInterval(reload, POLL_INTERVAL_MS, !hasEnded && !busy)
  if (hasEnded) {
    return isCancelled ? <p className="chat-waits">Cancellation sent. Waiting for the result…</p> : null
  }
  const progress = value?.progress ? formatProgress(value.progress) : 'Starting…'
  const onCancel = () => {
    setCancelError(null)
    cancelRun(auditId).then(
      () => setCancelled(true),
      (problem) => setCancelError(refusalOf(problem).words),
    )
  }
  return (
    // The conversation is a live region, and a line that changes every second would drown out the rest.
    <p className="chat-waits" aria-live="off">
      <span className="chat-progress mono dim cut">
        {refusal ? `Progress is unavailable: ${refusal.words}` : progress}
      </span>
      <button type="button" className="btn" aria-label={`Cancel action: ${action}`} onClick={onCancel}>
        Cancel action
      </button>
      {cancelError !== null && <span role="alert">{cancelError}</span>}
    </p>
  )
}
