import { useMutation, useQuery } from '@tanstack/react-query'
import type { ToolCallResponse } from '../../../contract/rest.gen.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { cancelRun, getRun } from '../../actions/api.ts'
import { formatProgress } from '../../actions/runs/runReport.ts'

const POLL_INTERVAL_MS = 1_000

interface Props {
  readonly auditId: string
  /** Names the action for screen readers. */
  readonly action: string
}

const hasEnded = (run: ToolCallResponse | undefined, error: unknown): boolean =>
  describeError(error).status === 404 || (run !== undefined && run.outcome !== 'running')

/** Live progress of an action that continues after its answer, with a button that cancels it. */
export function RunProgress({ auditId, action }: Props) {
  const { data: run, error } = useQuery({
    queryKey: ['chatRun', null, auditId],
    queryFn: () => getRun(auditId),
    refetchInterval: ({ state }) => (hasEnded(state.data, state.error) ? false : POLL_INTERVAL_MS),
  })
  const cancel = useMutation({ mutationFn: () => cancelRun(auditId) })
  if (hasEnded(run, error)) {
    return cancel.isSuccess ? (
      <p className="chat-tool-row">Cancellation sent. Waiting for the result…</p>
    ) : null
  }
  const progress = run?.progress ? formatProgress(run.progress) : 'Starting…'
  return (
    // The conversation is a live region, so screen readers would announce this line every second.
    <p className="chat-tool-row" aria-live="off">
      <span className="chat-progress mono dim truncate">
        {error ? `Progress is unavailable: ${describeError(error).message}` : progress}
      </span>
      <button
        type="button"
        className="btn"
        aria-label={`Cancel action: ${action}`}
        onClick={() => cancel.mutate()}
      >
        Cancel action
      </button>
      {cancel.error && <span role="alert">{describeError(cancel.error).message}</span>}
    </p>
  )
}
