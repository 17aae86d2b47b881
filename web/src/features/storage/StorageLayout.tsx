import { Panel } from '../../components/layout/Panel.tsx'
import { compareText } from '../../lib/compareText.ts'
import { formatCount } from '../../lib/format.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { useProblemLookup } from '../problems/useProblems.ts'
import { StorageTile } from './StorageTile.tsx'
import type { StorageRow } from './storageRows.ts'
import './storage.css'

interface Props {
  readonly cluster: Cluster
  readonly rows: readonly StorageRow[]

  /** Adds the cluster's name to the titles. */
  readonly showName: boolean
}

function getSharedTitle(rows: readonly StorageRow[]): string {
  const [count, ...others] = new Set(rows.map(({ outlook }) => outlook?.nodes.length))
  return count && others.length === 0 ? `Shared by ${formatCount(count, 'node')}` : 'Shared'
}

/** The shared storages above those of each node. A single node has them all. */
export function StorageLayout({ cluster, rows, showName }: Props) {
  const findProblems = useProblemLookup(cluster.key)
  const [onlyNode = null] = cluster.nodes.size === 1 ? cluster.nodes.keys() : []
  const getNode = ({ storage }: StorageRow) => storage.node ?? onlyNode
  const shared = rows.filter((row) => getNode(row) === null)
  const nodes = [...new Set(rows.flatMap((row) => getNode(row) ?? []))].sort(compareText)
  const renderPanel = (title: string, members: readonly StorageRow[]) => (
    <Panel key={title} title={showName ? `${title} (${cluster.header.name})` : title}>
      <ul className="storage-tiles">
        {members.map((row) => (
          <StorageTile
            key={row.storage.id}
            row={row}
            problems={findProblems(cluster.key, `storage/${row.storage.id}`)}
          />
        ))}
      </ul>
    </Panel>
  )
  return (
    <>
      {shared.length > 0 && renderPanel(getSharedTitle(shared), shared)}
      <div className="panel-grid">
        {nodes.map((node) =>
          renderPanel(
            node,
            rows.filter((row) => getNode(row) === node),
          ),
        )}
      </div>
    </>
  )
}
