import { DescriptionList } from '../../components/layout/DescriptionList.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { GuestView } from '../../contract/hubs.gen.ts'
import type { GuestHaState, ReplicationJobView } from '../../contract/rest.gen.ts'
import { capitalize, formatTimestamp } from '../../lib/format.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { useHasWholeClusters } from '../auth/store.ts'
import { useSupportsHa } from '../clusters/supportsHa.ts'
import { useGuestHa } from './api.ts'
import { HaBadge, OutcomeBadge, ReplicationBadge } from './badges.tsx'
import { RunNowButton } from './RunNowButton.tsx'
import { getRemoveFromHaRequest } from './requests.ts'

interface Props {
  readonly cluster: string
  readonly guest: GuestView
}

/** A guest's HA state and replication jobs. Hidden on a single node without HA. */
export function GuestHaPanel(props: Props) {
  const { template, missing } = props.guest
  return useSupportsHa(props.cluster) && !template && !missing ? <StatePanel {...props} /> : null
}

function StatePanel({ cluster, guest }: Props) {
  const query = useGuestHa(cluster, guest.vmid)
  const hasWholeClusters = useHasWholeClusters()
  return (
    <Panel
      title="HA and replication"
      link={hasWholeClusters ? { label: 'View all', to: scopedPath(cluster, 'ha') } : undefined}
    >
      <QueryBoundary query={query} subject="the HA state" lines={3}>
        {(state) => (
          <div className="stack">
            <HaFacts state={state} node={guest.node} />
            {state.replication?.map((job) => (
              <Job key={job.id} cluster={cluster} job={job} />
            ))}
            {hasWholeClusters && <Actions cluster={cluster} guest={guest} state={state} />}
          </div>
        )}
      </QueryBoundary>
    </Panel>
  )
}

function HaFacts({ state, node }: { readonly state: GuestHaState; readonly node: string }) {
  const { ha, haError, recovery, replication, replicationError } = state
  const unknown = <Badge tone="warn">Unknown</Badge>
  const withoutHa = haError === null ? 'Not managed' : unknown
  const error = haError ?? replicationError
  return (
    <>
      <DescriptionList
        rows={[
          ['HA state', ha ? <HaBadge key="state" guest={ha} /> : withoutHa],
          ...(ha?.placement.length ? [['Placement', ha.placement.join('; ')] as const] : []),
          ...(replication?.length ? [] : [['Replication', replication ? 'None' : unknown] as const]),
        ]}
      />
      {recovery && recovery.outcome !== 'stopped' && (
        <p>
          If {node} fails: <OutcomeBadge outcome={recovery.outcome} />
          {recovery.outcome === 'restarts' && ` on ${recovery.target}`}
          {recovery.reason && <span className="dim"> {capitalize(recovery.reason)}.</span>}
        </p>
      )}
      {error && <p className="dim">{error}</p>}
    </>
  )
}

function Job({ cluster, job }: { readonly cluster: string; readonly job: ReplicationJobView }) {
  return (
    <div className="inline">
      <div className="grow">
        Replication to {job.target} <ReplicationBadge state={job.state} />
        <p className="dim">
          {capitalize(job.schedule)}
          {job.lastSyncAt && `, last ${formatTimestamp(job.lastSyncAt)}`}. {job.detail}
        </p>
      </div>
      <RunNowButton cluster={cluster} job={job} />
    </div>
  )
}

function Actions({ cluster, guest, state }: Props & { readonly state: GuestHaState }) {
  const { vmid } = guest
  const { ha, haError, recovery } = state
  const targetNode = recovery?.fix === 'createReplicationJob' ? (recovery.target ?? undefined) : undefined
  return (
    <div className="inline">
      {ha && (
        <ActionButton cluster={cluster} request={getRemoveFromHaRequest(cluster, guest)}>
          Remove from HA
        </ActionButton>
      )}
      {!ha && haError === null && (
        <ActionButton cluster={cluster} dialog={{ kind: 'addToHa', cluster, vmid }}>
          Add to HA…
        </ActionButton>
      )}
      <ActionButton cluster={cluster} dialog={{ kind: 'replicate', cluster, vmid, targetNode }}>
        Replicate…
      </ActionButton>
    </div>
  )
}
