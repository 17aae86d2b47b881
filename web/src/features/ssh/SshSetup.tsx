import { useQuery, useQueryClient } from '@tanstack/react-query'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { NoClusters } from '../clusters/NoClusters.tsx'
import { useClusterStore } from '../clusters/store.ts'
import { getSshClusters, getSshHosts } from './api.ts'
import { SshClusterSetup } from './SshClusterSetup.tsx'
import '../../components/settings.css'
import './ssh.css'

interface Props {
  readonly cluster?: string | undefined
  /** The element of each cluster's heading. */
  readonly heading?: 'h2' | 'h3'
}

/** The SSH setup of one cluster, or of all. The settings, the wizard and the dialog all show it. */
export function SshSetup({ cluster, heading = 'h3' }: Props) {
  const client = useQueryClient()
  // A cluster that was just added has no nodes until its first poll.
  const nodeCount = useClusterStore(({ clusters }) =>
    Object.values(clusters).reduce((count, { nodes }) => count + nodes.size, 0),
  )
  const query = useQuery({
    queryKey: ['sshSetup', nodeCount],
    queryFn: () => Promise.all([getSshClusters(), getSshHosts()]),
    placeholderData: (previous) => previous,
    staleTime: 0,
  })
  const refresh = async () => {
    // Pages behind the dialog may hold an answer or an error from before the change.
    void client.invalidateQueries({ predicate: ({ queryKey }) => queryKey[0] !== 'sshSetup' })
    await query.refetch()
  }
  return (
    <div className="stack">
      <p className="dim">
        SSH is optional: it adds upgrades, shells, files, logs, temperatures and host backups.
      </p>
      <QueryBoundary subject="the SSH setup" query={query}>
        {([clusters, hosts]) => (
          <>
            {clusters.length === 0 && <NoClusters />}
            {clusters
              .filter((entry) => cluster === undefined || entry.cluster === cluster)
              .map((entry) => (
                <SshClusterSetup
                  key={entry.cluster}
                  setup={entry}
                  hosts={hosts.filter((host) => host.cluster === entry.cluster)}
                  heading={heading}
                  onChange={refresh}
                />
              ))}
          </>
        )}
      </QueryBoundary>
    </div>
  )
}
