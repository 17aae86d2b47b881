import { useQuery } from '@tanstack/react-query'
import { Panel } from '../../components/layout/Panel.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { NodeView } from '../../contract/hubs.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { ActionButtons } from '../actions/buttons/ActionButtons.tsx'
import { getNodeUpdateActions } from '../actions/maintenanceActions.ts'
import { useHasWholeClusters } from '../auth/store.ts'
import { getResourceStatus } from '../clusters/resources/resourceStatus.ts'
import { StatusBadge } from '../clusters/resources/StatusBadge.tsx'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { type NodeUpdates, nodeUpdatesQuery } from './api.ts'
import { UpdateCount } from './UpdateCount.tsx'
import { UpdatesTable } from './UpdatesTable.tsx'
import { UpkeepMenu } from './UpkeepMenu.tsx'
import { useUpdateRows } from './useUpdateRows.ts'
import './updates.css'

interface Props {
  readonly cluster: string
  readonly node: NodeView
}

const columns: readonly Column<NodeUpdates['packages'][number]>[] = [
  {
    id: 'package',
    header: 'Package',
    rowHeader: true,
    wrap: true,
    value: (row) => row.package,
    cell: (row) => (
      <>
        {row.package} {row.likelySecurity && <Badge tone="warn">Security</Badge>}
      </>
    ),
  },
  {
    id: 'version',
    header: 'Version',
    wrap: true,
    cell: (row) => `${row.installed ?? 'new'} → ${row.available ?? 'unknown'}`,
  },
]

/** The available updates of a node and its guests. */
export function NodeUpdatesPanel({ cluster, node }: Props) {
  const status = getResourceStatus(node)
  const hasWholeClusters = useHasWholeClusters()
  if (status !== 'online') {
    return (
      <Panel title="Updates" actions={<StatusBadge status={status} />}>
        <p className="dim">Cannot check for updates: {node.name} is not online.</p>
      </Panel>
    )
  }
  return (
    <>
      {hasWholeClusters && <PackagesPanel cluster={cluster} node={node} />}
      <GuestsPanel cluster={cluster} node={node} />
    </>
  )
}

function PackagesPanel({ cluster, node: { name } }: Props) {
  const query = useQuery(nodeUpdatesQuery(cluster, name))
  const hasUpdates = (query.data?.total ?? 0) > 0
  return (
    <Panel title="Updates" actions={<UpkeepMenu cluster={cluster} node={name} />}>
      <div className="stack">
        <div className="updates-row">
          <div className="grow">
            <QueryBoundary subject={`updates for ${name}`} query={query} lines={1}>
              {({ total, likelySecurity, unknownBecause }) =>
                unknownBecause ? (
                  <p className="dim">{unknownBecause}</p>
                ) : (
                  <UpdateCount total={total} security={likelySecurity} />
                )
              }
            </QueryBoundary>
          </div>
          <ActionButtons
            label={`Update actions for ${name}`}
            actions={getNodeUpdateActions(cluster, name, hasUpdates)}
          />
        </div>
        {hasUpdates && query.data && (
          <>
            <DataTable
              label={`Packages on ${name}`}
              rows={query.data.packages}
              columns={columns}
              getRowId={(row) => row.package}
            />
            {query.data.notShown > 0 && (
              <p className="dim">{formatCount(query.data.notShown, 'more package')} not shown</p>
            )}
          </>
        )}
      </div>
    </Panel>
  )
}

function GuestsPanel({ cluster, node: { name } }: Props) {
  const { rows, containerError } = useUpdateRows(useScopedClusters(cluster), name)
  if (rows.length === 0) {
    return null
  }
  return (
    <Panel title="Guests">
      <UpdatesTable label={`Guests on ${name}`} rows={rows} containerError={containerError} />
    </Panel>
  )
}
