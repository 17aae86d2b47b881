import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { type Column, DataTable, type Sort } from '../../../components/table/DataTable.tsx'
import type { RestoreDrill, RestoreDrillList, RestoreDrillResult } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'
import { formatDuration } from '../../../lib/format.ts'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import { buildPath } from '../../../lib/routing/urlPath.ts'
import { ActionButton } from '../../actions/buttons/ActionButton.tsx'
import { isRunFinished, useToolRunStore } from '../../actions/store.ts'
import { useHasRole, useHasWholeClusters } from '../../auth/store.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { formatBackupTime } from '../formatBackupTime.ts'

const REFRESH_MS = 5_000
/** Until a test that was just started is in the list. */
const STARTING_REFRESH_MS = 1_000
const NEWEST_FIRST: Sort = { id: 'started', desc: true }

const RESULTS: Readonly<Record<RestoreDrillResult, { readonly label: string; readonly tone: BadgeTone }>> = {
  running: { label: 'Running', tone: 'info' },
  passed: { label: 'Passed', tone: 'ok' },
  failed: { label: 'Failed', tone: 'bad' },
  inconclusive: { label: 'Inconclusive', tone: 'warn' },
  interrupted: { label: 'Interrupted', tone: 'neutral' },
}

const getDrills = (cluster: string): Promise<RestoreDrillList> =>
  api.get('/api/backups/drills', { query: { cluster: cluster || null } })

function Details({ drill }: { readonly drill: RestoreDrill }) {
  const { message, result, cleanup, cleanupMessage, temporaryVmid } = drill
  return (
    <>
      {message}{' '}
      {cleanup === 'pending' && result !== 'running' && (
        <span className="text-warn">Removing temporary guest {temporaryVmid}… </span>
      )}
      {cleanupMessage && <span className="text-warn">{cleanupMessage}</span>}
    </>
  )
}

function ScheduleLink({ cluster }: { readonly cluster: string }) {
  const url = `${buildPath('c', cluster, 'automation', 'schedules')}?new=test_restore`
  return (
    <Link className="btn" to={url} href={url}>
      Schedule restore test…
    </Link>
  )
}

const getDurationColumn = (id: 'restoreSeconds' | 'bootSeconds', header: string): Column<RestoreDrill> => ({
  id,
  header,
  value: (drill) => drill[id],
  cell: (drill) => formatDuration(drill[id]),
  align: 'right',
  width: 110,
  hideBelow: 'md',
})

const CLUSTER_COLUMN: Column<RestoreDrill> = {
  id: 'cluster',
  header: 'Cluster',
  value: ({ cluster }) => cluster,
  width: 110,
  hideBelow: 'sm',
}

const COLUMNS: readonly Column<RestoreDrill>[] = [
  {
    id: 'guest',
    header: 'Guest',
    value: ({ name, vmid }) => `${name} (${vmid})`,
    width: 170,
    rowHeader: true,
  },
  {
    id: 'result',
    header: 'Result',
    value: ({ result }) => result,
    cell: ({ result }) => <Badge tone={RESULTS[result].tone}>{RESULTS[result].label}</Badge>,
    width: 120,
  },
  {
    id: 'started',
    header: 'Started',
    value: ({ startedAt }) => Date.parse(startedAt),
    cell: ({ startedAt }) => formatBackupTime(startedAt),
    width: 130,
    descFirst: true,
    hideBelow: 'sm',
  },
  {
    id: 'backup',
    header: 'Backup',
    value: ({ backupAt }) => (backupAt === null ? null : Date.parse(backupAt)),
    cell: ({ backupAt, volume }) => (
      <span title={volume}>{backupAt === null ? 'Unknown' : formatBackupTime(backupAt)}</span>
    ),
    width: 130,
    descFirst: true,
    hideBelow: 'md',
  },
  getDurationColumn('restoreSeconds', 'Restore time'),
  getDurationColumn('bootSeconds', 'Boot time'),
  { id: 'details', header: 'Details', cell: (drill) => <Details drill={drill} />, wrap: true },
]

const getRowId = ({ id }: RestoreDrill) => id

export default function DrillsTab({ cluster }: PageProps) {
  const isTesting = useToolRunStore(({ runs }) =>
    [...runs.values()].some(
      (run) =>
        run.tool === 'test_restore' &&
        !isRunFinished(run) &&
        (cluster === '' || run.args.cluster === cluster),
    ),
  )
  const drills = useQuery({
    queryKey: ['restoreDrills', cluster],
    queryFn: () => getDrills(cluster),
    refetchInterval: ({ state }) =>
      isTesting && !state.data?.items.some(({ result }) => result === 'running')
        ? STARTING_REFRESH_MS
        : REFRESH_MS,
  })
  const columns = useMemo(() => (cluster === '' ? [...COLUMNS, CLUSTER_COLUMN] : COLUMNS), [cluster])
  const onlyCluster = useClusterStore(({ clusters }) => {
    const keys = Object.keys(clusters)
    return keys.length === 1 ? keys[0] : undefined
  })
  const isOperator = useHasRole('operator')
  const canSchedule = useHasWholeClusters() && isOperator
  const target = cluster || onlyCluster
  const actions = target ? (
    <>
      {canSchedule && <ScheduleLink cluster={target} />}
      <ActionButton cluster={target} dialog={{ kind: 'drill', cluster: target }}>
        Run restore test…
      </ActionButton>
    </>
  ) : (
    <span className="dim">Select a cluster to run a restore test.</span>
  )
  return (
    <QueryBoundary query={drills} subject="restore tests">
      {({ items }) => (
        <DataTable
          label="Restore tests"
          rows={items}
          columns={columns}
          getRowId={getRowId}
          defaultSort={NEWEST_FIRST}
          empty={
            <EmptyState
              title={isTesting ? 'Starting the restore test…' : 'No restore tests'}
              action={!isTesting && <div className="inline">{actions}</div>}
            >
              A restore test restores a backup to an isolated temporary guest, checks that it boots, and
              deletes it.
            </EmptyState>
          }
          toolbarEnd={items.length > 0 && actions}
        />
      )}
    </QueryBoundary>
  )
}
