import { capitalize } from '../../../lib/format.ts'
import { formatCancellation, formatRunTitle } from '../../actions/runs/actionTitles.ts'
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

/** The server's progress and errors start with the operation, which the headline already names, and can quote a task ID. */
function formatMessage({ title, outcome, message }: ToolRun): string {
  const text = (message ?? '').replaceAll(/(task )?UPID:\S+:/g, 'the Proxmox task')
  if (!text.startsWith(formatRunTitle(title, 'running').replace(/…$/, ''))) {
    return text
  }
  const detailIndex = text.indexOf(': ')
  if (detailIndex >= 0) {
    return capitalize(text.slice(detailIndex + 2))
  }
  return outcome === 'running' ? '' : text
}

/** The progress or the result. */
export function formatStatus(run: ToolRun): string {
  const { title, outcome, verification, isPending } = run
  if (run.isCancelled) {
    return formatCancellation(run)
  }
  // The headline of a title with an unknown verb does not tell a failure from a success.
  const hasFailedSilently = (outcome === 'failed' || outcome === 'refused') && formatHeadline(run) === title
  const outcomeText = outcome === 'completed' ? formatCompletion(verification) : OUTCOME_TEXTS[outcome]
  const message = formatMessage(run)
  // The verification's detail would repeat that the change is pending.
  if (isPending && verification?.state === 'verified') {
    return `${message} Verified: the configuration has the change.`
  }
  return [hasFailedSilently && 'Failed.', outcomeText, message].filter(Boolean).join(' ')
}
