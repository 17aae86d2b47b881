import type { CauseCode, ToolCallResponse } from '../../../contract/rest.gen.ts'
import { splitCommands } from '../../../lib/commands.ts'

/** The next step for each error code. The server's message names the target and the cause. */
const advice: Readonly<Record<string, string>> = {
  DENY_BLACK: 'Jarvis never runs this destructive action. Use Proxmox instead.',
  DENY_BUDGET: 'Nothing was changed. Try again later.',
  DENY_EXPIRED: 'Nothing was changed. Request the action again.',
  DENY_KILL: 'Nothing was changed. An administrator can turn off the kill switch.',
  DENY_PATH: 'Nothing was changed.',
  DENY_PROTECTED: 'An administrator manages protected targets under Settings → Safety.',
  DENY_REPLAY: 'A request runs only once.',
  DENY_ROLE: 'An administrator can change your role.',
  DENY_STATE: 'Nothing was changed.',
  DENY_TAINT: 'Nothing was changed, because the request came from untrusted text.',
  NEEDS_FACTOR: 'Nothing was changed. Enter the approval passphrase again.',
  NEEDS_HUMAN: 'Nothing changes until a user approves the request.',
  SAFETY_UNAVAILABLE: 'No action runs while the audit log is unavailable.',
}

const SHUTDOWN_TOOLS = new Set(['shutdown_node', 'shutdown_cluster'])
const INCLUSION_ADVICE = 'An administrator can include protected targets in a shutdown on the Power page.'

/** A blocked tool's description says where to perform the action, and an unknown tool has no next step. */
const CAUSES_WITHOUT_ADVICE = new Set<CauseCode | null | undefined>(['forbiddenTool', 'unknownTool'])

interface Denial {
  readonly code: string
  readonly message: string
  readonly cause?: CauseCode | null
  readonly tool?: string | undefined
}

/** The server's message, followed by the next step. A missing privilege already names its next step. */
export function formatDenial({ code, message, cause, tool = '' }: Denial): string {
  if (splitCommands(message).commands.length > 0 || CAUSES_WITHOUT_ADVICE.has(cause)) {
    return message
  }
  const canInclude = code === 'DENY_PROTECTED' && cause !== 'sideEffect' && SHUTDOWN_TOOLS.has(tool)
  return [message, canInclude ? INCLUSION_ADVICE : advice[code]].filter(Boolean).join(' ')
}

/** Like `formatDenial`, for a dry run that the gate would refuse. */
export const formatRefusedPlan = ({ verdict, why, cause }: ToolCallResponse, tool?: string): string =>
  formatDenial({ code: verdict, message: why ?? '', cause, tool })
