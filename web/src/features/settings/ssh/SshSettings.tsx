import { useQuery } from '@tanstack/react-query'
import { EmptyState } from '../../../components/EmptyState.tsx'
import { Panel } from '../../../components/Panel.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { getSshHosts } from './api.ts'
import { SshHostRow } from './SshHostRow.tsx'

export default function SshSettings() {
  const query = useQuery({ queryKey: ['sshHosts'], queryFn: getSshHosts })
  return (
    <Panel title="SSH access">
      <p className="dim">
        Jarvis uses SSH for a node's services, packages, temperatures and commands. Other features work
        without it.
      </p>
      <QueryBoundary subject="SSH hosts" query={query}>
        {(hosts) => (
          <>
            {hosts.length === 0 && <EmptyState title="No nodes" />}
            {hosts.some(({ state }) => state === 'notSetUp') && (
              <p>
                To configure SSH, create a key with <code className="mono">ssh-keygen -t ed25519</code>, set{' '}
                <code className="mono">Ssh:Hosts:0:KeyFile</code> to its path, and restart Jarvis. This page
                then shows a setup command for each node.
              </p>
            )}
            <ul className="rows" aria-label="Nodes">
              {hosts.map((host) => (
                <SshHostRow
                  key={`${host.cluster}/${host.node}`}
                  host={host}
                  onChange={() => void query.refetch()}
                />
              ))}
            </ul>
          </>
        )}
      </QueryBoundary>
    </Panel>
  )
}
