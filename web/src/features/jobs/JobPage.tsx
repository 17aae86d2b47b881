import { Page } from '../../components/layout/Page.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { JobView } from '../../contract/rest.gen.ts'
import { describeError } from '../../lib/api/errors.ts'
import { formatTimestamp } from '../../lib/format.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { StepList } from '../actions/jobs/StepList.tsx'
import { PlanWarning } from '../actions/PlanWarning.tsx'
import { useRunStatus } from '../actions/runs/useRunStatus.ts'
import { useJob } from './api.ts'
import { CancelJobButton, FinishedJobActions } from './JobActions.tsx'
import { describeJob, getOwnStopReason } from './jobStatus.ts'
import { StepReport } from './StepReport.tsx'
import './jobs.css'

/** The report of a job, live while it runs. */
export default function JobPage({ params }: PageProps) {
  const query = useJob(params.id ?? '')
  const report = query.data?.report
  return (
    <Page
      className="job-page"
      title={report ? `Job: ${report.title}` : 'Job'}
      description={report && `Started ${formatTimestamp(report.startedAt)}`}
    >
      {describeError(query.error).status === 404 ? (
        <EmptyState title="Job not found">
          The link is invalid, or the job belongs to another user.
        </EmptyState>
      ) : (
        <QueryBoundary subject="the job" query={query}>
          {(job) => <JobDetails key={job.report.id} job={job} />}
        </QueryBoundary>
      )}
    </Page>
  )
}

function ProgressBar({ id }: { readonly id: string }) {
  const share = useRunStatus(id).data?.progress?.share
  return <progress className="job-progress" aria-label="Progress of the job" value={share ?? undefined} />
}

function JobDetails({ job }: { readonly job: JobView }) {
  const { report } = job
  const { label, tone } = describeJob(report)
  const stopReason = getOwnStopReason(report)
  const status = (
    <span role="status">
      <Badge tone={tone}>{label}</Badge>
    </span>
  )
  return (
    <Panel title="Report" className="job-report" actions={status}>
      <div className="stack">
        {report.status === 'running' && <ProgressBar id={report.id} />}
        {stopReason && <PlanWarning text={stopReason} severity="warning" />}
        <StepList>
          {report.steps.map((step) => (
            <StepReport key={step.number} step={step} job={report} />
          ))}
        </StepList>
        {report.guestAddresses?.map(({ guest, address }) => (
          <p key={guest} className="plan-text">
            {guest} has the address {address}.
          </p>
        ))}
        {report.address && (
          <p className="plan-text">
            Open{' '}
            <a className="link" href={report.address} target="_blank" rel="noopener noreferrer">
              {report.address}
            </a>
          </p>
        )}
        {report.status === 'running' ? <CancelJobButton id={report.id} /> : <FinishedJobActions job={job} />}
      </div>
    </Panel>
  )
}
