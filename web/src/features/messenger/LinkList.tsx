import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../components/overlays/RemoveDialog.tsx'
import { RowButton } from '../../components/RowButton.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { formatTimestamp } from '../../lib/format.ts'
import { getLinks, MESSENGER_KEY, unlinkUser } from './api.ts'

const REFRESH_INTERVAL_MS = 10_000

/** The linked accounts of all users, for administrators. */
export function LinkList() {
  const queryClient = useQueryClient()
  const links = useQuery({
    queryKey: [MESSENGER_KEY, 'links'],
    queryFn: getLinks,
    refetchInterval: REFRESH_INTERVAL_MS,
  })
  const [userToUnlink, setUserToUnlink] = useState<string | null>(null)
  return (
    <Panel title="Linked accounts">
      <QueryBoundary subject="linked accounts" query={links}>
        {(list) =>
          list.length === 0 ? (
            <EmptyState title="No linked accounts">
              Each user links their own account under Settings → Account.
            </EmptyState>
          ) : (
            <ul className="rows" aria-label="Linked accounts">
              {list.map((link) => (
                <li key={link.user}>
                  <div className="row-main">
                    <b>{link.user}</b>
                    {link.isSuspended && <Badge tone="warn">Suspended</Badge>}
                    <span className="row-description">
                      {link.chatName} · Chat ID {link.chatId} · Linked {formatTimestamp(link.linkedAt)}
                    </span>
                    {link.isSuspended && (
                      <span className="row-description">
                        Messages and buttons do nothing until the user signs in, with a second factor if their
                        role requires one.
                      </span>
                    )}
                    {!link.getsNotifications && (
                      <span className="row-description">
                        No notification channel sends to this chat. A channel ignores a user’s scope.
                      </span>
                    )}
                  </div>
                  <RowButton
                    label="Unlink"
                    subject={link.user}
                    danger
                    onClick={() => setUserToUnlink(link.user)}
                  />
                </li>
              ))}
            </ul>
          )
        }
      </QueryBoundary>
      {userToUnlink && (
        <RemoveDialog
          title={`Unlink the Telegram account of ${userToUnlink}?`}
          confirmLabel="Unlink account"
          remove={() => unlinkUser(userToUnlink)}
          onClose={() => setUserToUnlink(null)}
          onDone={() => {
            setUserToUnlink(null)
            void queryClient.invalidateQueries({ queryKey: [MESSENGER_KEY] })
          }}
        >
          <p>
            Jarvis stops answering this chat, and its buttons stop working. Notification channels keep sending
            to it.
          </p>
        </RemoveDialog>
      )}
    </Panel>
  )
}
