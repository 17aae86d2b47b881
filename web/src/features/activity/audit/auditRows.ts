import type { BadgeTone } from '../../../components/status/Badge.tsx'
import type {
  AuditAction,
  AuditActionResult,
  AuditRowView,
  Verification,
} from '../../../contract/rest.gen.ts'
import { RUN_RESULTS } from '../../safety/runResults.ts'
import { VERIFICATION_LABELS } from '../../safety/verification.ts'
import { formatVerdict } from './auditLabels.ts'

export interface AuditResult {
  readonly label: string
  readonly tone: BadgeTone
}

const ACTION_RESULTS: Readonly<Record<AuditActionResult, AuditResult>> = {
  succeeded: { label: 'Completed', tone: 'ok' },
  failed: { label: 'Failed', tone: 'bad' },
  running: { label: 'Running', tone: 'info' },
  unknown: { label: 'Unknown', tone: 'warn' },
  refused: { label: 'Refused', tone: 'bad' },
  awaitingApproval: { label: 'Awaiting approval', tone: 'warn' },
  denied: { label: 'Denied', tone: 'bad' },
  expired: { label: 'Expired', tone: 'neutral' },
  ...RUN_RESULTS,
}

const PLAN_CHANGED: AuditResult = { label: 'Plan changed', tone: 'warn' }

const OUTCOMES: Readonly<Record<string, AuditResult>> = {
  Completed: ACTION_RESULTS.succeeded,
  Failed: ACTION_RESULTS.failed,
  Unknown: ACTION_RESULTS.unknown,
}

const STORED_RESULTS: Readonly<Record<string, AuditResult>> = {
  PartlyDone: ACTION_RESULTS.partlyDone,
  NothingToDo: ACTION_RESULTS.nothingToDo,
  Undone: ACTION_RESULTS.undone,
}

const VERIFICATION_TONES: Readonly<Record<Verification['state'], BadgeTone>> = {
  verified: 'ok',
  notConfirmed: 'warn',
  unverifiable: 'neutral',
}

/** The payload of an entry spells the states with a capital letter. */
const STORED_STATES: Readonly<Record<string, Verification['state']>> = {
  Verified: 'verified',
  NotConfirmed: 'notConfirmed',
  Unverifiable: 'unverifiable',
}

/** A completed change is labelled with its verification. Actions of earlier releases have none. */
function withVerification(result: AuditResult, state: Verification['state'] | undefined): AuditResult {
  return result === ACTION_RESULTS.succeeded && state
    ? { label: VERIFICATION_LABELS[state], tone: VERIFICATION_TONES[state] }
    : result
}

/** Returns an empty object if the payload was deleted or is not valid JSON. */
function parsePayload({ text }: AuditRowView): Readonly<Record<string, unknown>> {
  try {
    return JSON.parse(text ?? '{}') ?? {}
  } catch {
    return {}
  }
}

/** A verdict only says that a call was allowed to run. Its success is in the outcome entry. */
export function getEntryResult(entry: AuditRowView): AuditResult {
  const { part, verdict } = entry
  if (part === 'outcome' || part === 'reconciled') {
    const { outcome, verification, summary } = parsePayload(entry)
    const state = STORED_STATES[String((verification as { state?: unknown } | undefined)?.state)]
    const result = STORED_RESULTS[String((summary as { result?: unknown } | undefined)?.result)]
    return result ?? withVerification(OUTCOMES[String(outcome)] ?? { label: 'Ended', tone: 'neutral' }, state)
  }
  if (parsePayload(entry).cause === 'TargetsChanged') {
    return PLAN_CHANGED
  }
  const label = formatVerdict(verdict)
  if (verdict.startsWith('DENY')) {
    return { label, tone: 'bad' }
  }
  return { label, tone: verdict.startsWith('NEEDS') ? 'warn' : 'info' }
}

/** A refusal is labelled with its cause. */
export function getActionResult({
  result,
  verdict,
  verification,
  hasChangedPlan,
  isWithdrawn,
}: Pick<AuditAction, 'result' | 'verdict'> & Partial<AuditAction>): AuditResult {
  if (hasChangedPlan) {
    return PLAN_CHANGED
  }
  if (isWithdrawn) {
    return { label: 'Withdrawn', tone: 'neutral' }
  }
  if (result === 'refused' && verdict.startsWith('DENY')) {
    return { label: formatVerdict(verdict), tone: 'bad' }
  }
  return withVerification(ACTION_RESULTS[result], verification?.state)
}
