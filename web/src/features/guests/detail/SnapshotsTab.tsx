import { getGuestSnapshots } from '../api.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { formatTime, formatDate } from '../../../lib/format.ts'
import { ActionButtons } from '../../actions/ActionButtons.tsx'
import { getSnapshotActions } from '../../actions/resourceActions.ts'
import { useOnToolRunFinished } from '../../actions/useOnToolRunFinished.ts'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { Notice } from '../../../components/Notice.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import type { GuestTabProps } from './GuestPage.tsx'
import { CreateSnapshot } from './CreateSnapshot.tsx'
import { type SnapshotTreeNode, buildSnapshotTree } from './snapshotTree.ts'

export function SnapshotsTab({ cluster, guest }: GuestTabProps) {
  const asked = useAnswer(`snapshots ${cluster} ${guest.vmid}`, () => getGuestSnapshots(cluster, guest.vmid))
  useOnToolRunFinished(asked.reload)
  return (
    <section className="panel detail-facts" aria-labelledby="snapshots-title">
      <div className="detail-title">
        <h2 id="snapshots-title">Snapshots</h2>
        <CreateSnapshot cluster={cluster} guest={guest} />
      </div>
      <QueryBoundary subject="snapshots" query={asked}>
        {(list) =>
          list.every(({ current }) => current) ? (
            <Notice title="No snapshots">
              <p>None was taken of {guest.name}.</p>
            </Notice>
          ) : (
            <Branches branches={buildSnapshotTree(list)} cluster={cluster} guest={guest} />
          )
        }
      </QueryBoundary>
    </section>
  )
}

const Branches = ({ branches, cluster, guest }: GuestTabProps & { branches: readonly SnapshotTreeNode[] }) => (
  <ul className="tree">
    {branches.map(({ snapshot, children }) => (
      <li key={snapshot.name}>
        {snapshot.current ? (
          <p className="tree-now">
            <StatusIcon shape="disc" tone="accent" /> now
          </p>
        ) : (
          <>
            <p>
              <StatusIcon shape="ring" tone="info" /> <b>{snapshot.name}</b>
              {snapshot.memory && <span className="tag">with memory</span>}
              <span className="mono dim">
                {snapshot.at === null
                  ? 'time unknown'
                  : `${formatDate(snapshot.at)} ${formatTime(snapshot.at).slice(0, 5)}`}
              </span>
              {snapshot.description && <span className="tree-words">{snapshot.description}</span>}
            </p>
            <ActionButtons
              label={`What can be done with ${snapshot.name}`}
              actions={getSnapshotActions(cluster, guest, snapshot.name)}
            />
          </>
        )}
        {children.length > 0 && <Branches branches={children} cluster={cluster} guest={guest} />}
      </li>
    ))}
  </ul>
)
