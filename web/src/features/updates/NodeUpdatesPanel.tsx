import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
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
import { getNodeUpdates, type NodeUpdates } from './api.ts'
import { GuestUpdateList } from './guests/GuestUpdateList.tsx'
import { UpdateCount } from './UpdateCount.tsx'
import { UpkeepMenu } from './UpkeepMenu.tsx'
import './updates.css'

interface Props {
  readonly cluster: string
  readonly node: NodeView
  readonly title: string
  /** For the node's own page: shows the package list from the start, and the upkeep actions. */
  readonly expanded?: boolean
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
export function NodeUpdatesPanel(props: Props) {
  const status = getResourceStatus(props.node)
  const hasWholeClusters = useHasWholeClusters()
  if (status === 'online' && !hasWholeClusters) {
    return (
      <Panel title={props.title}>
        <GuestUpdateList cluster={props.cluster} node={props.node.name} />
      </Panel>
    )
  }
  if (status === 'online') {
    return <OnlineNodePanel {...props} />
  }
  return (
    <Panel title={props.title} actions={<StatusBadge status={status} />}>
      <p className="dim">Cannot check for updates: {props.node.name} is not online.</p>
    </Panel>
  )
}

function OnlineNodePanel({ cluster, node: { name }, title, expanded = false }: Props) {
  const [showPackages, setShowPackages] = useState(expanded)
  const query = useQuery({
    queryKey: ['nodeUpdates', cluster, name],
    queryFn: () => getNodeUpdates(cluster, name),
  })
  const hasUpdates = (query.data?.total ?? 0) > 0
  return (
    <Panel title={title} actions={expanded && <UpkeepMenu cluster={cluster} node={name} />}>
      <div className="stack">
        <div className="updates-row">
          <div className="grow">
            <QueryBoundary subject={`updates for ${name}`} query={query} lines={1}>
              {({ total, likelySecurity }) => (
                <div className="inline">
                  <UpdateCount total={total} security={likelySecurity} />
                  {hasUpdates && (
                    <button
                      type="button"
                      className="btn btn-small"
                      aria-expanded={showPackages}
                      onClick={() => setShowPackages(!showPackages)}
                    >
                      {showPackages ? 'Hide packages' : 'Show packages'}
                    </button>
                  )}
                </div>
              )}
            </QueryBoundary>
          </div>
          <ActionButtons
            label={`Update actions for ${name}`}
            actions={getNodeUpdateActions(cluster, name, hasUpdates)}
          />
        </div>
        {showPackages && hasUpdates && query.data && (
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
        <GuestUpdateList cluster={cluster} node={name} />
      </div>
    </Panel>
  )
}
