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

/** An unknown tool name shares the code DENY_BLACK with the destructive tools. */
const UNKNOWN_TOOL_PREFIX = 'There is no tool named '

/** A blocked tool's own description, which says where to perform the action. */
const BLOCKED_TOOL_HINT = 'Always refused: '

/** The server's message, followed by the next step. A missing privilege already names its next step. */
export function formatDenial(code: string, message: string, tool = ''): string {
  const hasNextStep = splitCommands(message).commands.length > 0 || message.includes(BLOCKED_TOOL_HINT)
  if (hasNextStep || message.startsWith(UNKNOWN_TOOL_PREFIX)) {
    return message
  }
  const canInclude = code === 'DENY_PROTECTED' && SHUTDOWN_TOOLS.has(tool)
  return [message, canInclude ? INCLUSION_ADVICE : advice[code]].filter(Boolean).join(' ')
}
