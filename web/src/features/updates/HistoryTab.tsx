import { useQuery } from '@tanstack/react-query'
import { Panel } from '../../components/layout/Panel.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { EventView } from '../../contract/hubs.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { useIsScopedUser } from '../auth/store.ts'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { getUpgradeEvents } from './api.ts'
import { useGuestUpdates } from './guests/api.ts'
import { GuestUpdateHistory } from './guests/GuestUpdateHistory.tsx'
import { useRollingUpdates } from './rolling/api.ts'
import { RollingUpdateHistory } from './rolling/RollingUpdatePanels.tsx'

const REFRESH_INTERVAL_MS = 10_000

const upgradeColumns: readonly Column<EventView>[] = [
  { id: 'summary', header: 'Update', rowHeader: true, wrap: true, value: ({ summary }) => summary },
  {
    id: 'result',
    header: 'Result',
    width: 100,
    value: ({ type }) => type,
    cell: ({ type }) =>
      type === 'packages.upgraded' ? <Badge tone="ok">Updated</Badge> : <Badge tone="bad">Failed</Badge>,
  },
  {
    id: 'at',
    header: 'Finished',
    width: 180,
    hideBelow: 'sm',
    value: ({ at }) => at,
    cell: ({ at }) => formatTimestamp(at),
  },
]

export function HistoryTab({ cluster }: { readonly cluster: string }) {
  const clusters = useScopedClusters(cluster)
  return clusters.map(({ key, header }) => (
    <ClusterHistory key={key} cluster={key} name={header.name} showName={clusters.length > 1} />
  ))
}

interface Props {
  readonly cluster: string
  readonly name: string
  readonly showName: boolean
}

function ClusterHistory({ cluster, name, showName }: Props) {
  const isScoped = useIsScopedUser()
  const rolling = useRollingUpdates(cluster, !isScoped)
  const guests = useGuestUpdates(cluster)
  const upgrades = useQuery({
    queryKey: ['upgradeEvents', cluster],
    queryFn: () => getUpgradeEvents(cluster),
    refetchInterval: REFRESH_INTERVAL_MS,
  })
  const suffix = showName ? ` in ${name}` : ''
  const queries = isScoped ? [guests, upgrades] : [rolling, guests, upgrades]
  if (queries.every(({ data }) => data?.items.length === 0)) {
    return <EmptyState title={`No updates installed${suffix} yet`} />
  }
  return (
    <>
      {!isScoped && (
        <QueryBoundary query={rolling} subject="rolling updates">
          {({ items }) =>
            items.length > 0 && (
              <RollingUpdateHistory title={`Rolling updates${suffix}`} name={name} updates={items} />
            )
          }
        </QueryBoundary>
      )}
      <QueryBoundary query={guests} subject="guest updates">
        {({ items }) =>
          items.length > 0 && <GuestUpdateHistory title={`Guest updates${suffix}`} updates={items} />
        }
      </QueryBoundary>
      <QueryBoundary query={upgrades} subject="updates">
        {({ items }) =>
          items.length > 0 && (
            <Panel title={`Node and container updates${suffix}`} flush>
              <DataTable
                label={`Node and container updates${suffix}`}
                rows={items}
                columns={upgradeColumns}
                getRowId={({ id }) => String(id)}
              />
            </Panel>
          )
        }
      </QueryBoundary>
    </>
  )
}
