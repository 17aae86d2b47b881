import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { Panel } from '../../components/layout/Panel.tsx'
import { RowButton } from '../../components/RowButton.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { SessionView } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { getSessions, revokeOtherSessions, revokeSession } from '../auth/api.ts'
import { formatUserAgent } from './userAgent.ts'

/** The current user's sessions, or those of all users and wall displays. */
export function SessionPanel({ allUsers }: { readonly allUsers: boolean }) {
  const queryClient = useQueryClient()
  const sessions = useQuery({ queryKey: ['sessions', allUsers], queryFn: () => getSessions(allUsers) })
  const revoke = useMutation({
    mutationFn: (session: SessionView | 'others') =>
      session === 'others' ? revokeOtherSessions() : revokeSession(session.id),
    onSettled: () => void queryClient.invalidateQueries({ queryKey: ['sessions'] }),
  })
  const canRevokeOthers = !allUsers && (sessions.data?.length ?? 0) > 1
  return (
    <Panel
      title="Active sessions"
      actions={
        canRevokeOthers && (
          <button
            type="button"
            className="btn"
            disabled={revoke.isPending}
            onClick={() => revoke.mutate('others')}
          >
            Sign out other sessions
          </button>
        )
      }
    >
      <QueryBoundary subject="sessions" query={sessions}>
        {(list) => (
          <ul className="rows" aria-label="Sessions">
            {list.map((session) => (
              <li key={session.id}>
                <div className="row-main">
                  {allUsers && <b>{session.user}</b>}
                  <b>{session.wall ? 'Wall display' : formatUserAgent(session.agent)}</b>
                  {session.current && <Badge tone="accent">This session</Badge>}
                  <span className="row-description">
                    {session.address || 'Unknown address'} · Last active {formatTimestamp(session.seenAt)} ·
                    Signed in {formatTimestamp(session.startedAt)}
                  </span>
                </div>
                {!session.current && (
                  <RowButton
                    label="End session"
                    subject={`of ${session.user} from ${session.address || 'an unknown address'}`}
                    disabled={revoke.isPending}
                    onClick={() => revoke.mutate(session)}
                  />
                )}
              </li>
            ))}
          </ul>
        )}
      </QueryBoundary>
      <ErrorMessage error={revoke.error} />
    </Panel>
  )
}
