import { Panel } from '../../../components/layout/Panel.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { SnapshotView } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { ActionButton } from '../../actions/buttons/ActionButton.tsx'
import { getGuestSnapshots } from '../api.ts'
import type { GuestProps } from './guestProps.ts'
import { buildSnapshotTree, type SnapshotTreeNode } from './snapshotTree.ts'
import { useGuestQuery } from './useGuestQuery.ts'

/** The prefix of the snapshots that Jarvis takes before a change. */
const AUTOMATIC_PREFIX = 'jarvis-'

export function SnapshotsTab({ cluster, guest }: GuestProps) {
  const snapshots = useGuestQuery('guestSnapshots', cluster, guest.vmid, getGuestSnapshots)
  const createButton = !guest.template && !guest.missing && (
    <ActionButton cluster={cluster} dialog={{ kind: 'snapshot', cluster, vmid: guest.vmid }}>
      Take snapshot…
    </ActionButton>
  )
  const isEmpty = snapshots.data?.every(({ current }) => current)
  return (
    <Panel title="Snapshots" actions={!isEmpty && !snapshots.isPending && createButton}>
      <QueryBoundary subject="snapshots" query={snapshots}>
        {(list) =>
          isEmpty ? (
            <EmptyState title="No snapshots" action={createButton}>
              A snapshot saves the current state, so that you can roll back a risky change.
            </EmptyState>
          ) : (
            <SnapshotTree nodes={buildSnapshotTree(list)} cluster={cluster} guest={guest} />
          )
        }
      </QueryBoundary>
    </Panel>
  )
}

function SnapshotTree({
  nodes,
  cluster,
  guest,
}: GuestProps & { readonly nodes: readonly SnapshotTreeNode[] }) {
  return (
    <ul className="snapshot-tree">
      {nodes.map(({ snapshot, children }) => (
        <li key={snapshot.name}>
          {snapshot.current ? (
            <div className="snapshot-row">
              <Badge tone="accent">Current state</Badge>
            </div>
          ) : (
            <SnapshotRow snapshot={snapshot} cluster={cluster} guest={guest} />
          )}
          {children.length > 0 && <SnapshotTree nodes={children} cluster={cluster} guest={guest} />}
        </li>
      ))}
    </ul>
  )
}

function SnapshotRow({ snapshot, cluster, guest }: GuestProps & { readonly snapshot: SnapshotView }) {
  const { name } = snapshot
  const deleteRequest = {
    title: `Delete snapshot ${name} of ${guest.name}`,
    tool: 'delete_snapshot',
    args: { guest: guest.vmid, name, cluster },
  }
  return (
    <div className="snapshot-row">
      <b>{name}</b>
      <span className="dim">{snapshot.at === null ? 'Time unknown' : formatTimestamp(snapshot.at)}</span>
      {snapshot.memory && <Badge>Includes RAM</Badge>}
      {name.startsWith(AUTOMATIC_PREFIX) && <Badge title="Taken by Jarvis before a change">Automatic</Badge>}
      <span className="snapshot-description">{snapshot.description}</span>
      <fieldset className="toolbar" aria-label={`Actions for snapshot ${name}`}>
        <ActionButton
          cluster={cluster}
          dialog={{ kind: 'rollback', cluster, vmid: guest.vmid, snapshot: name }}
        >
          Roll back…
        </ActionButton>
        <ActionButton cluster={cluster} request={deleteRequest} danger>
          Delete snapshot
        </ActionButton>
      </fieldset>
    </div>
  )
}
