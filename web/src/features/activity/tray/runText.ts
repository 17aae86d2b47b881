import { formatCancellation, formatRunTitle } from '../../actions/actionTitles.ts'
import type { ToolRun } from '../../actions/store.ts'
import { formatCompletion, isUnconfirmed } from '../../safety/verification.ts'

const OUTCOME_TEXTS: Readonly<Partial<Record<ToolRun['outcome'], string>>> = {
  unknown: 'The result is unknown.',
  waiting: 'Awaiting approval.',
}

/** The title in the tense of the outcome. */
export function formatHeadline({ title, tool, args, outcome, verification, isCancelled }: ToolRun): string {
  // The past tense would claim the change.
  if (isCancelled || (outcome === 'completed' && isUnconfirmed(verification))) {
    return title
  }
  if (tool === 'wake_node' && outcome === 'completed' && args.node) {
    return `Wake-on-LAN sent to ${args.node}`
  }
  return formatRunTitle(title, outcome)
}

/** The progress or the result. It can end with commands in backticks. */
export function formatStatus(run: ToolRun): string {
  const { title, outcome, message, verification } = run
  if (run.isCancelled) {
    return formatCancellation(title)
  }
  if (outcome === 'running') {
    // A task's progress starts with what the headline already says.
    const headline = formatHeadline(run).replace(/…$/, '')
    return message?.startsWith(headline) ? (message.split(': ')[1] ?? '') : (message ?? '')
  }
  // The headline of a title with an unknown verb does not tell a failure from a success.
  const hasFailedSilently = (outcome === 'failed' || outcome === 'refused') && formatHeadline(run) === title
  const outcomeText = outcome === 'completed' ? formatCompletion(verification) : OUTCOME_TEXTS[outcome]
  return [hasFailedSilently && 'Failed.', outcomeText, message].filter(Boolean).join(' ')
}
