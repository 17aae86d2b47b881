import { Details } from '../../components/layout/Details.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import type { JobReport, JobStepReport } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'
import { isGuestChange } from '../actions/guestChangeTools.ts'
import { escapeText, parseArguments } from '../actions/jobs/jobCall.ts'
import { StepItem } from '../actions/jobs/StepList.tsx'
import { parseRunReport } from '../actions/runs/runReport.ts'
import { useRunStatus } from '../actions/runs/useRunStatus.ts'
import RunChange from '../changes/inside/RunChange.tsx'
import { describeStep } from './jobStatus.ts'

interface Props {
  readonly step: JobStepReport
  readonly job: JobReport
}

/** A step's state, and its progress, verification or error. */
export function StepReport({ step, job }: Props) {
  const { number, summary, state, error, verification } = step
  const { label, tone } = describeStep(step, job)
  return (
    <StepItem number={number} summary={summary} aside={<Badge tone={tone}>{label}</Badge>}>
      {state === 'running' && <Progress jobId={job.id} />}
      {error && <p className={state === 'skipped' ? 'plan-text dim' : 'plan-text text-bad'}>{error}</p>}
      {verification && !step.isUndone && <p className="plan-text dim">{capitalize(verification.detail)}.</p>}
      {step.result && <Result tool={step.tool} text={step.result} />}
      {step.auditId && isGuestChange(step.tool) && (
        <RunChange auditId={step.auditId} isActive={state === 'running'} />
      )}
    </StepItem>
  )
}

function Progress({ jobId }: { readonly jobId: string }) {
  const progress = useRunStatus(jobId).data?.progress
  // The list already shows which step runs.
  const text = progress?.unlabeledText ?? progress?.text
  return text && <p className="plan-text dim">{text}</p>
}

/** What the user must know of a result, such as a change that waits for a restart, or the output of a command. */
function Result({ tool, text }: { readonly tool: string; readonly text: string }) {
  const result = parseArguments(text)
  if (result && !tool.startsWith('execute_')) {
    const { summary, hasWarning } = parseRunReport({ ...result, previous: null })
    return (
      summary && <p className={hasWarning ? 'plan-text text-warn' : 'plan-text dim'}>{escapeText(summary)}</p>
    )
  }
  return (
    <Details title="Output">
      <pre className="plan-text mono">{text}</pre>
    </Details>
  )
}
