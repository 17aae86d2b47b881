import { getGuestBackups } from '../guests/api.ts'
import type { UnreadableStorage } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { formatBytes, formatTime, formatDate } from '../../lib/format.ts'
import { ActionButtons } from '../actions/ActionButtons.tsx'
import { getBackupActions, getGuestManagementActions } from '../actions/resourceActions.ts'
import { useHasRole } from '../auth/store.ts'
import { useOnToolRunFinished } from '../actions/useOnToolRunFinished.ts'
import { Notice } from '../../components/Notice.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import type { GuestTabProps } from '../guests/detail/GuestPage.tsx'

/** What could not be read may hold the newest backup, so it is told before the rest. */
function Unread({ unread }: { unread: readonly UnreadableStorage[] }) {
  if (unread.length === 0) {
    return null
  }
  return (
    <Notice title="Not all storages could be read" tone="warn">
      <p>They may hold more backups than are listed here.</p>
      <ul>
        {unread.map((one) => (
          <li key={one.storage}>
            {one.storage}: {one.why}
          </li>
        ))}
      </ul>
    </Notice>
  )
}

export function GuestBackupsTab({ cluster, guest }: GuestTabProps) {
  const asked = useAnswer(`backups ${cluster} ${guest.vmid}`, () => getGuestBackups(cluster, guest.vmid))
  const may = useHasRole('operator')
  useOnToolRunFinished(asked.reload)
  const now = getGuestManagementActions(cluster, guest).filter(({ tool }) => tool === 'backup_guest')
  return (
    <section className="panel detail-facts" aria-labelledby="backups-title">
      <div className="detail-title">
        <h2 id="backups-title">Backups</h2>
        <ActionButtons label={`Make a backup of ${guest.name}`} actions={now} />
      </div>
      <QueryBoundary subject="backups" query={asked}>
        {(list) => (
          <>
            <Unread unread={list.unread} />
            {list.items.length === 0 ? (
              <Notice title={list.unread.length === 0 ? 'No backups' : 'No backups found'} tone="warn">
                <p>No storage that can be read holds a backup of {guest.name}.</p>
              </Notice>
            ) : (
              <div className="table-box">
                <table className="table">
                  <thead>
                    <tr>
                      <th scope="col">Made</th>
                      <th scope="col">Size</th>
                      <th scope="col">Storage</th>
                      <th scope="col">Notes</th>
                      {may && <th scope="col">Actions</th>}
                    </tr>
                  </thead>
                  <tbody>
                    {[...list.items]
                      .sort((a, b) => (b.at ?? '').localeCompare(a.at ?? ''))
                      .map((backup) => (
                        <tr key={`${backup.storage} ${backup.volume}`} title={backup.volume}>
                          <th scope="row">
                            {backup.at === null
                              ? 'unknown'
                              : `${formatDate(backup.at)} ${formatTime(backup.at).slice(0, 5)}`}
                          </th>
                          <td className="table-number">{formatBytes(backup.bytes)}</td>
                          <td>{backup.storage}</td>
                          <td>
                            {backup.protected && <span className="tag">protected</span>} {backup.notes}
                          </td>
                          {may && (
                            <td>
                              <ActionButtons
                                label={`What can be done with ${backup.volume}`}
                                actions={getBackupActions(cluster, guest, backup)}
                              />
                            </td>
                          )}
                        </tr>
                      ))}
                  </tbody>
                </table>
              </div>
            )}
          </>
        )}
      </QueryBoundary>
    </section>
  )
}
