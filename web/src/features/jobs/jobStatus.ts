import type { BadgeTone } from '../../components/status/Badge.tsx'
import type { JobReport, JobStepReport, JobStepState, Verification } from '../../contract/rest.gen.ts'
import { RUN_RESULTS } from '../safety/runResults.ts'
import { isUnconfirmed, VERIFICATION_LABELS } from '../safety/verification.ts'

export interface StatusDisplay {
  readonly label: string
  readonly tone: BadgeTone
}

const STEP_STATES: Readonly<Record<JobStepState, StatusDisplay>> = {
  pending: { label: 'Pending', tone: 'neutral' },
  running: { label: 'Running', tone: 'info' },
  completed: { label: 'Done', tone: 'ok' },
  skipped: { label: 'Skipped', tone: 'neutral' },
  refused: { label: 'Refused', tone: 'bad' },
  failed: { label: 'Failed', tone: 'bad' },
  unknown: { label: 'Result unknown', tone: 'warn' },
}

const VERIFICATION_TONES: Readonly<Record<Verification['state'], BadgeTone>> = {
  verified: 'ok',
  notConfirmed: 'warn',
  unverifiable: 'neutral',
}

export function describeStep(
  { state, verification, isUndone }: JobStepReport,
  job: JobReport,
): StatusDisplay {
  if (isUndone) {
    return RUN_RESULTS.undone
  }
  if (state === 'pending' && job.status !== 'running') {
    return { label: 'Not run', tone: 'neutral' }
  }
  if (state === 'completed' && verification) {
    return { label: VERIFICATION_LABELS[verification.state], tone: VERIFICATION_TONES[verification.state] }
  }
  return STEP_STATES[state]
}

const hasNotSucceeded = ({ state, verification }: JobStepReport) =>
  (state !== 'completed' && state !== 'skipped') || isUnconfirmed(verification)

export function describeJob({ status, result, steps }: JobReport): StatusDisplay {
  if (result === 'undone' || result === 'nothingToDo') {
    return RUN_RESULTS[result]
  }
  const current = steps.find(hasNotSucceeded)
  if (status === 'running') {
    return { label: current ? `Running step ${current.number} of ${steps.length}` : 'Running', tone: 'info' }
  }
  if (status === 'stopped') {
    const position = current?.state === 'pending' ? 'before' : 'at'
    return { label: current ? `Stopped ${position} step ${current.number}` : 'Stopped', tone: 'bad' }
  }
  // A job also completes if the read-back of its last step disagrees.
  return current
    ? { label: `Step ${current.number} not confirmed`, tone: 'warn' }
    : { label: 'Completed', tone: 'ok' }
}

/** Why the job stopped, unless the step at which it stopped says so. */
export function getOwnStopReason({ stopReason, steps }: JobReport): string | null {
  const step = steps.find(hasNotSucceeded)
  const detail = step?.error ?? step?.verification?.detail
  return stopReason && !(detail && stopReason.includes(detail)) ? stopReason : null
}
