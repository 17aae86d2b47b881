import type { BadgeTone } from '../../components/status/Badge.tsx'
import type { RunResult, RunSummary, TargetOutcome, TargetResult } from '../../contract/rest.gen.ts'

interface ResultDisplay {
  readonly label: string
  readonly tone: BadgeTone
}

/** The results that a call's outcome and verification do not show by themselves. */
export const RUN_RESULTS = {
  partlyDone: { label: 'Partly done', tone: 'warn' },
  nothingToDo: { label: 'Nothing to do', tone: 'neutral' },
  undone: { label: 'Undone', tone: 'neutral' },
} as const satisfies Partial<Record<RunResult, ResultDisplay>>

const TARGET_OUTCOMES: Readonly<Record<TargetOutcome, string>> = {
  done: 'done',
  nothingToDo: 'no change needed',
  excluded: 'excluded',
  skipped: 'skipped',
  failed: 'failed',
  partlyDone: 'partly done',
  undone: 'rolled back',
  unknown: 'unknown',
}

export const formatTargetResult = ({ target, outcome, detail }: TargetResult): string =>
  `${target}: ${TARGET_OUTCOMES[outcome]}${detail ? ` (${detail.replace(/\.$/, '')})` : ''}`

/** The headline of a run that did less than its request says. Otherwise, the request in the past tense is true. */
export function getOwnHeadline(summary: RunSummary | null | undefined): string | null {
  const matchesRequest =
    summary?.result === 'done' && summary.targets.every(({ outcome }) => outcome === 'done')
  return matchesRequest ? null : (summary?.headline ?? null)
}

/** Begins an error with how much was done. The error of a job says so itself, and has no targets. */
export function withHeadline(error: string, summary: RunSummary | null | undefined): string {
  const headline = summary?.targets.length ? summary.headline : null
  return headline && !error.startsWith(headline) ? `${headline}. ${error}`.trim() : error
}
