import { getContainerUpdates } from './api.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { guestPath } from '../../lib/paths.ts'
import { ActionButtons } from '../actions/ActionButtons.tsx'
import { getContainerUpdateActions } from '../actions/maintenanceActions.ts'
import type { ToolRun } from '../actions/store.ts'
import { useCluster, useClusterStore } from '../clusters/store.ts'
import { useHasRole } from '../auth/store.ts'
import { useOnToolRunFinished } from '../actions/useOnToolRunFinished.ts'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { UpdateCount } from './PackageUpdates.tsx'

interface Props {
  readonly cluster: string
  readonly node: string
}

const runs = (node: string) => (guest: { node: string; type: string; status: string; template: boolean }) =>
  guest.node === node && guest.type === 'container' && guest.status === 'running' && !guest.template

/** What may have changed the answer: for it programs are run in each container, which is not done without need. */
const changes =
  (cluster: string, node: string) =>
  ({ tool, args }: ToolRun): boolean =>
    (tool === 'refresh_container_updates' || tool === 'upgrade_container') &&
    args.cluster === cluster &&
    useClusterStore.getState().clusters[cluster]?.guests.get(Number(args.guest))?.node === node

/** The containers that run on a node; what they could upgrade only SSH to the node tells, and operators alone may ask. */
export function ContainerUpdates({ cluster, node }: Props) {
  const any = useCluster((whole) => [...whole.guests.values()].some(runs(node)))
  const may = useHasRole('operator')
  return any && may ? <Running cluster={cluster} node={node} /> : null
}

function Running({ cluster, node }: Props) {
  const asked = useAnswer(`container updates ${cluster} ${node}`, () => getContainerUpdates(cluster, node))
  const sets = useHasRole('admin')
  useOnToolRunFinished(asked.reload, changes(cluster, node))
  if (asked.value === null && asked.refusal) {
    return (
      <p className="dim">
        What its containers could upgrade is not known. {asked.refusal.words}{' '}
        {sets && /SSH is not set up/.test(asked.refusal.words) && (
          <a className="detail-link" href={buildPath('settings', 'ssh')}>
            Set up SSH
          </a>
        )}
      </p>
    )
  }
  return (
    <QueryBoundary subject={`updates of the containers on ${node}`} query={asked} lines={2}>
      {(containers) => (
        <ul className="updates-containers" aria-label={`Containers on ${node}`}>
          {containers.map(({ vmid, name, total, security, why }) => (
            <li key={vmid}>
              <a href={guestPath(cluster, vmid)}>
                {name} <span className="mono dim">{vmid}</span>
              </a>
              {total === null ? (
                <span className="dim">not known: {why}</span>
              ) : (
                <span className="updates-amount">
                  <UpdateCount total={total} security={security ?? 0} />
                </span>
              )}
              {total !== null && (
                <ActionButtons
                  label={`What can be done to the packages of ${name}`}
                  actions={getContainerUpdateActions(cluster, vmid, name, total > 0)}
                />
              )}
            </li>
          ))}
        </ul>
      )}
    </QueryBoundary>
  )
}
