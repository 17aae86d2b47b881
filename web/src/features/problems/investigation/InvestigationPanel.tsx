import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { Panel } from '../../../components/layout/Panel.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { Incident, InvestigationResult } from '../../../contract/rest.gen.ts'
import { formatTimestamp, formatUsd } from '../../../lib/format.ts'
import { useHasRole, useIsScopedUser } from '../../auth/store.ts'
import { useOnEvent } from '../../events/useOnEvent.ts'
import { getInvestigation, startInvestigation } from './api.ts'
import { DiagnosisSection } from './DiagnosisSection.tsx'
import { EarlierProblems } from './EarlierProblems.tsx'
import { ReportSection } from './ReportSection.tsx'
import { StepList } from './StepList.tsx'
import './investigation.css'

const RUNNING_REFRESH_MS = 1000
/** Notices an investigation that another user starts. */
const IDLE_REFRESH_MS = 15_000

interface Props {
  readonly incident: Pick<Incident, 'id' | 'cluster' | 'modelCause' | 'resolvedAt'>
}

/** The diagnosis, the model's report and the steps that led to them. Unavailable with a scope. */
export function InvestigationPanel({ incident }: Props) {
  return useIsScopedUser() ? null : <UnscopedPanel incident={incident} />
}

function UnscopedPanel({ incident }: Props) {
  const { id, cluster } = incident
  const queryKey = ['investigation', cluster, id]
  const query = useQuery({
    queryKey,
    queryFn: () => getInvestigation(id),
    staleTime: 0,
    refetchInterval: ({ state }) =>
      state.data?.investigation?.state === 'running' ? RUNNING_REFRESH_MS : IDLE_REFRESH_MS,
  })
  useOnEvent(cluster, ['incident.'], () => void query.refetch())
  const client = useQueryClient()
  const start = useMutation({
    mutationFn: () => startInvestigation(id),
    onSuccess: (response) => client.setQueryData(queryKey, response),
  })
  const isOperator = useHasRole('operator')
  const current = query.data?.investigation
  const isRunning = start.isPending || current?.state === 'running'
  const idleLabel = current ? 'Investigate again' : 'Investigate'
  const button = isOperator && (
    <button type="button" className="btn" disabled={isRunning} onClick={() => start.mutate()}>
      {isRunning ? 'Investigating…' : idleLabel}
    </button>
  )
  return (
    <Panel title="Investigation" actions={button}>
      <div className="stack investigation">
        <ErrorMessage error={start.error} />
        <QueryBoundary subject="the investigation" query={query} lines={2}>
          {({ investigation }) =>
            investigation ? (
              <Findings incident={incident} result={investigation} />
            ) : (
              <NoFindings incident={incident} />
            )
          }
        </QueryBoundary>
      </div>
    </Panel>
  )
}

/** An incident can outlive its investigation, and then has only the summary. */
function NoFindings({ incident: { modelCause: suggestedCause } }: Props) {
  if (suggestedCause === null) {
    return <p className="dim">Not investigated yet</p>
  }
  return (
    <p>
      <b>Possible cause (suggested by a language model):</b> {suggestedCause}
    </p>
  )
}

function describeRun({ state, startedAt, startedBy, provider, costMicros }: InvestigationResult): string {
  return [
    { running: 'Running', completed: 'Completed', failed: 'Failed' }[state],
    `Started ${startedBy === null ? 'automatically' : `by ${startedBy}`} ${formatTimestamp(startedAt)}`,
    provider !== null && `Model: ${provider}`,
    costMicros !== null && costMicros > 0 && `Cost: ${formatUsd(costMicros)}`,
  ]
    .filter(Boolean)
    .join(' · ')
}

function Findings({ incident, result }: Props & { readonly result: InvestigationResult }) {
  const { diagnosis, report, steps, earlierIncidents, note, state } = result
  return (
    <>
      {diagnosis !== null && <DiagnosisSection diagnosis={diagnosis} />}
      {report !== null && (
        <ReportSection
          cluster={incident.cluster}
          report={report}
          steps={steps}
          showFixes={incident.resolvedAt === null}
        />
      )}
      {note !== null && <p className={state === 'failed' ? 'text-bad' : 'dim'}>{note}</p>}
      {earlierIncidents.length > 0 && (
        <EarlierProblems cluster={incident.cluster} incidents={earlierIncidents} />
      )}
      {steps.length > 0 && <StepList steps={steps} isRunning={state === 'running'} />}
      <p className="dim" aria-live="polite">
        {describeRun(result)}
      </p>
    </>
  )
}
