import { Link } from '@tanstack/react-router'
import { Panel } from '../../components/layout/Panel.tsx'
import { UsageBar } from '../../components/status/UsageBar.tsx'
import type { StorageView } from '../../contract/hubs.gen.ts'
import { capitalize, formatBytes, formatCount, safeRatio } from '../../lib/format.ts'
import { scopedPath, storagePath } from '../../lib/routing/paths.ts'
import { DataNotices } from './DataNotices.tsx'
import { isSingleNode, type PanelProps } from './panelProps.ts'
import { type Row, rankStorages } from './rankings.ts'

const MAX_STORAGES = 5

export function StoragePanel({ scope, clusters }: PanelProps) {
  const rows = rankStorages(clusters, MAX_STORAGES)
  const offlineNodes = clusters
    .flatMap(({ state }) => [...(state?.nodes.values() ?? [])])
    .filter(({ status }) => status === 'offline')
  return (
    <Panel
      title="Storage"
      className="overview-storage"
      link={{ label: 'All storage', to: scopedPath(scope, 'storage') }}
    >
      <DataNotices
        clusters={clusters}
        subject="storage"
        emptyTitle="No storage"
        isEmpty={rows.length === 0}
      />
      {offlineNodes.length > 0 && (
        <p className="overview-notice text-warn">
          No data for local storage on {formatCount(offlineNodes.length, 'offline node')}.
        </p>
      )}
      <ul className="overview-list">
        {rows.map((row) => (
          <StorageRow
            key={`${row.cluster.key} ${row.item.id}`}
            row={row}
            showCluster={clusters.length > 1}
            showNode={!isSingleNode(clusters)}
          />
        ))}
      </ul>
    </Panel>
  )
}

interface RowProps {
  readonly row: Row<StorageView>
  readonly showCluster: boolean
  readonly showNode: boolean
}

function StorageRow({ row, showCluster, showNode }: RowProps) {
  const { cluster, item: storage } = row
  const { used, total, free } = storage
  const status = storage.missing ? 'missing' : storage.status
  const available = status === 'available'
  const details = [
    showCluster && cluster.name,
    showNode && (storage.shared ? 'shared' : storage.node),
    !showCluster && available && free !== null && `${formatBytes(free)} free`,
  ]
  return (
    <li className="overview-row" data-stale={cluster.live !== 'live'}>
      <div className="overview-name">
        <Link className="link truncate" to={storagePath(cluster.key, storage)}>
          {storage.name}
        </Link>
        <span className="overview-detail truncate">{details.filter(Boolean).join(' · ')}</span>
      </div>
      {available ? (
        <UsageBar label="Usage" fraction={safeRatio(used, total)} />
      ) : (
        <strong className={`overview-value ${status === 'unavailable' ? 'text-bad' : 'text-warn'}`}>
          {capitalize(status)}
        </strong>
      )}
    </li>
  )
}
