import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { GuestView } from '../../contract/hubs.gen.ts'
import { useHasRole } from '../auth/store.ts'
import { SuggestedChecks } from '../service-checks/SuggestedChecks.tsx'
import { AppTable } from './AppTable.tsx'
import { GuestDiscoveryOff, IntervalNotes } from './DiscoveryNotices.tsx'
import { useApps, useRefreshApps } from './useApps.ts'

export function GuestAppsTab({ cluster, guest }: { readonly cluster: string; readonly guest: GuestView }) {
  const { vmid, name, status } = guest
  const apps = useApps(cluster, vmid)
  const isAdmin = useHasRole('admin')
  const refresh = useRefreshApps()
  const refreshButton = useHasRole('operator') && status === 'running' && (
    <button
      type="button"
      className="btn"
      disabled={refresh.isPending}
      onClick={() => refresh.mutate({ cluster, vmid, guestName: name })}
    >
      {refresh.isPending ? 'Refreshing…' : 'Refresh apps'}
    </button>
  )
  return (
    <QueryBoundary subject="apps" query={apps}>
      {(list) => {
        if (!list.enabled) {
          return <GuestDiscoveryOff />
        }
        if (list.items.length === 0 && status !== 'running') {
          return <Notice title="Apps are read while the guest is running" />
        }
        return (
          <>
            {list.unread[0] && (
              <Notice title="Cannot read all apps" tone="warn" banner>
                <p>{list.unread[0].reason}</p>
              </Notice>
            )}
            <ErrorMessage error={refresh.error} />
            {guest.type === 'vm' && <IntervalNotes cluster={cluster} />}
            <AppTable cluster={cluster} vmid={vmid} list={list} toolbarEnd={refreshButton} />
            {isAdmin && list.items.length > 0 && <SuggestedChecks cluster={cluster} vmid={vmid} />}
          </>
        )
      }}
    </QueryBoundary>
  )
}
