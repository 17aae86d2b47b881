import { getSshHosts } from './api.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { Notice } from '../../../components/Notice.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { SshHostRow } from './SshHostRow.tsx'

export default function SshSettings() {
  const asked = useAnswer('ssh', getSshHosts)
  return (
    <section className="settings-block">
      <p>
        Services, packages, temperatures and commands of a node are reached by SSH. All else works without it.
      </p>
      <QueryBoundary subject="the nodes" query={asked}>
        {(hosts) => (
          <>
            {hosts.length === 0 && <Notice title="No node is known yet" />}
            {hosts.some(({ state }) => state === 'notSetUp') && (
              <p className="dim">
                A node is set up in the configuration of the server: make a key with{' '}
                <code className="mono">ssh-keygen -t ed25519</code>, name its file in{' '}
                <code className="mono">Ssh:Hosts:0:KeyFile</code>, and start the server again. This page then
                has a line for each node.
              </p>
            )}
            <ul className="rows" aria-label="Nodes">
              {hosts.map((host) => (
                <SshHostRow key={`${host.cluster}/${host.node}`} of={host} onChange={asked.reload} />
              ))}
            </ul>
          </>
        )}
      </QueryBoundary>
    </section>
  )
}
