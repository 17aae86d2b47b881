import { useMutation } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Page } from '../../components/layout/Page.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { formatDate } from '../../lib/format.ts'
import { useHasRole } from '../auth/store.ts'
import { GUEST_IDENTITY_EVENTS } from '../events/guestEvents.ts'
import { useLiveQuery } from '../events/useLiveQuery.ts'
import { getWeeklyReport, sendWeeklyReport } from './api.ts'
import { ClusterReport } from './ClusterReport.tsx'
import './report.css'

/** The report of the last seven days, without the shell so that it prints well. */
export default function WeeklyReportPage() {
  const isAdmin = useHasRole('admin')
  const report = useLiveQuery({
    queryKey: ['weekly-report'],
    queryFn: getWeeklyReport,
    cluster: '',
    refreshOn: GUEST_IDENTITY_EVENTS,
  })
  const send = useMutation({ mutationFn: sendWeeklyReport })
  const actions = (
    <div className="inline report-controls">
      <Link className="btn" to="/">
        Back to overview
      </Link>
      {isAdmin && (
        <button type="button" className="btn" disabled={send.isPending} onClick={() => send.mutate()}>
          Send by e-mail
        </button>
      )}
      <button type="button" className="btn btn-strong" onClick={() => window.print()}>
        Print report
      </button>
    </div>
  )
  return (
    <main className="report">
      <Page
        title="Weekly report"
        description={report.data && `${formatDate(report.data.from)} to ${formatDate(report.data.to)}`}
        actions={actions}
      >
        {send.isError && (
          <div className="report-controls">
            <ErrorMessage error={send.error} />
          </div>
        )}
        {send.data && (
          <p role="status" className="report-controls">
            Queued the report for {send.data.channels.join(', ')}.
          </p>
        )}
        <QueryBoundary subject="the weekly report" query={report}>
          {({ clusters }) =>
            clusters.length === 0 ? (
              <p className="dim">No cluster is monitored</p>
            ) : (
              clusters.map((cluster) => <ClusterReport key={cluster.cluster} report={cluster} />)
            )
          }
        </QueryBoundary>
      </Page>
    </main>
  )
}
