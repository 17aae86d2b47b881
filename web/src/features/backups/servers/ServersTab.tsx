import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { useHasRole } from '../../auth/store.ts'
import { BackupServerProblems } from '../../problems/ResourceProblems.tsx'
import { getServers, PBS_QUERY_KEY } from './api.ts'
import { AddServerDialog } from './ServerDialogs.tsx'
import { ServerPanel } from './ServerPanel.tsx'

const REFETCH_INTERVAL_MS = 30_000

export default function ServersTab() {
  const isAdmin = useHasRole('admin')
  const [isAdding, setAdding] = useState(false)
  const servers = useQuery({
    queryKey: PBS_QUERY_KEY,
    queryFn: getServers,
    refetchInterval: REFETCH_INTERVAL_MS,
  })
  const addButton = isAdmin && (
    <button type="button" className="btn" onClick={() => setAdding(true)}>
      Add backup server
    </button>
  )
  return (
    <>
      <QueryBoundary query={servers} subject="backup servers">
        {({ items }) =>
          items.length === 0 ? (
            <EmptyState title="No backup servers" action={addButton}>
              Connect a Proxmox Backup Server to monitor its datastores, snapshots and jobs.
            </EmptyState>
          ) : (
            <>
              {addButton && <div className="inline">{addButton}</div>}
              <BackupServerProblems />
              {items.map((server) => (
                <ServerPanel key={server.key} server={server} />
              ))}
            </>
          )
        }
      </QueryBoundary>
      {isAdding && <AddServerDialog onClose={() => setAdding(false)} />}
    </>
  )
}
