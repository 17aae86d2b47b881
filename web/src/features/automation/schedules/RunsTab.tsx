import { Link } from '@tanstack/react-router'
import { Panel } from '../../../components/layout/Panel.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import type { ScheduleRunView, ScheduleView } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import { scopedPath } from '../../../lib/routing/paths.ts'
import { useScheduleRuns, useSchedules } from './api.ts'
import { describeRunState, formatCall, RunStatusBadge } from './scheduleDisplay.tsx'

const MAX_UPCOMING = 10

type Run = Pick<ScheduleRunView, 'scheduleId' | 'cluster' | 'tool' | 'targets' | 'dueAt'>

const UPCOMING_COLUMNS: readonly Column<Run>[] = [
  {
    id: 'due',
    header: 'Due',
    value: (run) => run.dueAt,
    cell: (run) => formatTimestamp(run.dueAt),
    width: 170,
  },
  { id: 'action', header: 'Action', value: formatCall, rowHeader: true, wrap: true },
  { id: 'cluster', header: 'Cluster', value: (run) => run.cluster || null, width: 120, hideBelow: 'md' },
]

const formatDetails = ({ message, waitingUntil }: ScheduleRunView): string | null =>
  waitingUntil === null
    ? message
    : `${message ?? ''} Waits until ${formatTimestamp(waitingUntil)} at most.`.trim()

const PAST_COLUMNS: readonly Column<ScheduleRunView>[] = [
  ...UPCOMING_COLUMNS,
  {
    id: 'status',
    header: 'Result',
    value: (run) => describeRunState(run).label,
    cell: (run) => <RunStatusBadge run={run} />,
    width: 110,
  },
  { id: 'message', header: 'Details', value: formatDetails, wrap: true },
]

const getUpcomingRuns = (schedules: readonly ScheduleView[]): Run[] =>
  schedules
    .flatMap(({ id, cluster, tool, targets, upcoming }) =>
      upcoming.map((dueAt) => ({ scheduleId: id, cluster, tool, targets, dueAt })),
    )
    .sort((a, b) => Date.parse(a.dueAt) - Date.parse(b.dueAt))
    .slice(0, MAX_UPCOMING)

export default function RunsTab({ cluster }: PageProps) {
  const schedules = useSchedules(cluster)
  const runs = useScheduleRuns(cluster)
  const schedulesLink = (
    <Link className="btn" to={`${scopedPath(cluster, 'automation')}/schedules`}>
      Open schedules
    </Link>
  )
  return (
    <>
      <Panel title="Upcoming runs" flush>
        <QueryBoundary subject="upcoming runs" query={schedules}>
          {({ items }) => (
            <DataTable
              label="Upcoming runs"
              rows={getUpcomingRuns(items)}
              columns={UPCOMING_COLUMNS}
              getRowId={(run) => `${run.scheduleId} ${run.dueAt}`}
              empty={
                <EmptyState title="No upcoming runs" action={schedulesLink}>
                  The next runs of your schedules appear here.
                </EmptyState>
              }
            />
          )}
        </QueryBoundary>
      </Panel>
      <Panel title="Past runs" flush>
        <QueryBoundary subject="past runs" query={runs}>
          {({ items }) => (
            <DataTable
              label="Past runs"
              rows={items}
              columns={PAST_COLUMNS}
              getRowId={(run) => String(run.id)}
              stackOnPhone
              empty="No past runs"
            />
          )}
        </QueryBoundary>
      </Panel>
    </>
  )
}
