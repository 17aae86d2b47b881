import { useMutation } from '@tanstack/react-query'
import { TriangleAlert } from 'lucide-react'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import type { BreakGlassView } from '../../contract/rest.gen.ts'
import { formatDuration, formatTime } from '../../lib/format.ts'
import { useHasRole } from '../auth/store.ts'
import { deleteBreakGlassSession } from '../safety/api.ts'
import { refreshGateState } from '../safety/live.ts'
import { useGateStore } from '../safety/store.ts'
import { useSecondsLeft } from './useSecondsLeft.ts'

/** Shows every user who is bypassing approvals, why, and until when. */
export function BreakGlassBanner() {
  const sessions = useGateStore((gate) => gate.breakGlassSessions)
  return sessions.map((session) => (
    <SessionBanner key={`${session.user} ${session.until}`} session={session} />
  ))
}

function SessionBanner({
  session: { user, reason, until, isOwnSession },
}: {
  readonly session: BreakGlassView
}) {
  const secondsLeft = useSecondsLeft(until)
  const isOperator = useHasRole('operator')
  const end = useMutation({ mutationFn: deleteBreakGlassSession, onSuccess: refreshGateState })
  if (secondsLeft === 0) {
    return null
  }
  return (
    <div className="banner" data-tone="bad">
      <TriangleAlert size={16} className="text-bad" />
      <p>
        <strong>Break-glass is active.</strong> {isOwnSession ? 'Your' : `${user}’s`} actions run without
        approval until {formatTime(until)}. Reason: “{reason}”{' '}
        {/* Hidden so that screen readers do not announce every second. */}
        <span className="dim" aria-hidden="true">
          {formatDuration(secondsLeft)} left
        </span>
      </p>
      <ErrorMessage error={end.error} />
      {isOperator && (
        <button type="button" className="btn" disabled={end.isPending} onClick={() => end.mutate()}>
          {end.isPending ? 'Ending…' : 'End break-glass'}
        </button>
      )}
    </div>
  )
}
