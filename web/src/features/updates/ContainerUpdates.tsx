import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import type { GuestView } from '../../contract/hubs.gen.ts'
import { describeError } from '../../lib/errors.ts'
import { guestPath } from '../../lib/paths.ts'
import { ActionButtons } from '../actions/ActionButtons.tsx'
import { getContainerUpdateActions } from '../actions/maintenanceActions.ts'
import { useNeedsSshSetup } from '../actions/ssh/availability.ts'
import type { ToolRun } from '../actions/store.ts'
import { useOnToolRunFinished } from '../actions/useOnToolRunFinished.ts'
import { useHasRole } from '../auth/store.ts'
import { useClusterStore } from '../clusters/store.ts'
import { SshSettingsLink } from '../ssh/SshSettingsLink.tsx'
import { type ContainerUpdate, getContainerUpdates } from './api.ts'
import { UpdateCount } from './UpdateCount.tsx'

interface Props {
  readonly cluster: string
  readonly node: string
}

const isRunningContainer = (guest: GuestView, node: string) =>
  guest.node === node && guest.type === 'container' && guest.status === 'running' && !guest.template

const changesContainerUpdates = ({ tool, args }: ToolRun, cluster: string, node: string) =>
  (tool === 'refresh_container_updates' || tool === 'upgrade_container') &&
  args.cluster === cluster &&
  useClusterStore.getState().clusters[cluster]?.guests.get(Number(args.guest))?.node === node

/** The updates of a node's running containers. Reading them requires SSH and the operator role. */
export function ContainerUpdates({ cluster, node }: Props) {
  const hasContainers = useClusterStore(({ clusters }) =>
    [...(clusters[cluster]?.guests.values() ?? [])].some((guest) => isRunningContainer(guest, node)),
  )
  const isOperator = useHasRole('operator')
  // Without SSH, the page has one notice for all nodes.
  const hasSsh = useNeedsSshSetup(cluster, node) === false
  return hasContainers && isOperator && hasSsh ? <ContainerList cluster={cluster} node={node} /> : null
}

function ContainerList({ cluster, node }: Props) {
  // The query runs a command in every container, so only a relevant action triggers a refetch.
  const query = useQuery({
    queryKey: ['containerUpdates', cluster, node],
    queryFn: () => getContainerUpdates(cluster, node),
    refetchOnWindowFocus: false,
    meta: { keepAfterAction: true },
  })
  useOnToolRunFinished(
    () => void query.refetch(),
    (run) => changesContainerUpdates(run, cluster, node),
  )
  return (
    <div className="updates-containers">
      <h3>Containers</h3>
      {query.data === undefined && query.error ? (
        <p className="dim">
          Cannot check containers for updates. {describeError(query.error).message}{' '}
          <SshSettingsLink error={query.error} />
        </p>
      ) : (
        <QueryBoundary subject={`container updates on ${node}`} query={query} lines={2}>
          {(containers) => (
            <ul aria-label={`Containers on ${node}`}>
              {containers.map((container) => (
                <ContainerRow key={container.vmid} cluster={cluster} container={container} />
              ))}
            </ul>
          )}
        </QueryBoundary>
      )}
    </div>
  )
}

function ContainerRow({
  cluster,
  container,
}: {
  readonly cluster: string
  readonly container: ContainerUpdate
}) {
  const { vmid, name, total, security, why: reason } = container
  return (
    <li className="updates-row">
      <Link to={guestPath(cluster, vmid)}>
        {name} <span className="dim">({vmid})</span>
      </Link>
      {total === null ? (
        <span className="dim grow">Unknown: {reason}</span>
      ) : (
        <>
          <div className="grow">
            <UpdateCount total={total} security={security ?? 0} />
          </div>
          <ActionButtons
            label={`Update actions for ${name}`}
            actions={getContainerUpdateActions(cluster, vmid, name, total > 0)}
          />
        </>
      )}
    </li>
  )
}
