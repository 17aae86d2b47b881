import { useQuery } from '@tanstack/react-query'
import { Panel } from '../../../components/layout/Panel.tsx'
import { type StageState, Stages } from '../../../components/status/Stages.tsx'
import type { JobStepState, RunView } from '../../../contract/rest.gen.ts'
import { jobPath } from '../../../lib/routing/paths.ts'
import { getRuns } from '../../actions/api.ts'
import { JOB_TOOL } from '../../actions/jobs/jobCall.ts'
import { formatRunTitle } from '../../actions/runs/actionTitles.ts'
import { useToolRunStore } from '../../actions/store.ts'
import { useJob } from '../../jobs/api.ts'
import { isUnconfirmed } from '../../safety/verification.ts'
import { selectRuns } from './selectRuns.ts'
import './now.css'

const IDLE_POLL_MS = 5_000
const BUSY_POLL_MS = 1_000

const STAGE_STATES: Readonly<Record<JobStepState, StageState>> = {
  pending: 'waiting',
  running: 'running',
  completed: 'done',
  skipped: 'skipped',
  refused: 'failed',
  failed: 'failed',
  unknown: 'failed',
}

/** The jobs and changes that are running, for all users. Renders nothing if there are none. */
export default function RunningNow() {
  const hasOwnRun = useToolRunStore(({ runs }) =>
    [...runs.values()].some(({ outcome }) => outcome === 'running'),
  )
  const { data, isError } = useQuery({
    queryKey: ['runs', null],
    queryFn: getRuns,
    staleTime: 0,
    refetchInterval: ({ state }) => (hasOwnRun || state.data?.length ? BUSY_POLL_MS : IDLE_POLL_MS),
  })
  return selectRuns(isError ? [] : (data ?? [])).map((run) =>
    run.tool === JOB_TOOL ? (
      <RunningJob key={run.auditId} run={run} />
    ) : (
      <RunningAction key={run.auditId} run={run} />
    ),
  )
}

function RunningJob({ run }: { readonly run: RunView }) {
  const report = useJob(run.auditId).data?.report
  return (
    <Panel
      title={report ? `Running the job “${report.title}”` : formatRunTitle(run.title, 'running')}
      className="card-alert now"
      link={{ label: 'Open job', to: jobPath(run.auditId) }}
    >
      <Stages
        label="Steps"
        stages={(report?.steps ?? []).map(({ summary, state, verification }) => ({
          title: summary,
          state: isUnconfirmed(verification) ? 'failed' : STAGE_STATES[state],
        }))}
      />
    </Panel>
  )
}

function RunningAction({ run: { title, progress } }: { readonly run: RunView }) {
  const heading = formatRunTitle(title, 'running')
  const step = progress?.step
  const text = step && heading.startsWith(step.operation) ? step.detail : (step?.operation ?? progress?.text)
  return (
    <div className="card card-alert now now-action">
      <b>{heading}</b> <span className="grow truncate dim">{text}</span>
      <progress aria-label={heading} value={progress?.share ?? undefined} />
    </div>
  )
}
