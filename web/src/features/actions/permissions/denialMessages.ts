import type { CauseCode, ToolCallResponse } from '../../../contract/rest.gen.ts'
import { describeError, type ErrorDescription } from '../../../lib/api/errors.ts'
import { getCause } from '../../../lib/api/http.ts'
import { withoutCommands } from '../../../lib/commands.ts'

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
const REBOOT_TOOLS = new Set(['maintain_node', 'reboot_node', 'upgrade_node'])
const INCLUSION_ADVICE = 'An administrator can include protected targets in a shutdown on the Power page.'

/** A blocked tool's description says where to perform the action, and the other causes have no next step. */
const CAUSES_WITHOUT_ADVICE = new Set<CauseCode | null | undefined>([
  'forbiddenTool',
  'unknownTool',
  'nothingToDo',
  'settingFamilyOff',
])

interface Denial {
  readonly code: string
  readonly message: string
  readonly cause?: CauseCode | null
  readonly tool?: string | undefined
  readonly commands?: readonly string[]
}

/** A refusal for display. The message does not repeat the commands. */
export type DenialText = Pick<ErrorDescription, 'message' | 'commands'>

/** The server's message, followed by the next step. Commands are a next step already. */
export function formatDenial({ code, message, cause, tool = '', commands = [] }: Denial): string {
  if (commands.length > 0 || CAUSES_WITHOUT_ADVICE.has(cause)) {
    return message
  }
  const isProtected = code === 'DENY_PROTECTED' && cause !== 'sideEffect'
  if (isProtected && REBOOT_TOOLS.has(tool)) {
    return `${message} An administrator can include it on the node's page.`
  }
  const canInclude = isProtected && SHUTDOWN_TOOLS.has(tool)
  return [message, canInclude ? INCLUSION_ADVICE : advice[code]].filter(Boolean).join(' ')
}

/** Describes a thrown refusal or any other error. */
export function describeDenial(error: unknown, tool?: string): DenialText {
  const { code, message, commands } = describeError(error)
  return { message: formatDenial({ code, message, cause: getCause(error), tool, commands }), commands }
}

/** Describes a dry run that the gate would refuse. */
export function describeRefusedPlan(preview: ToolCallResponse, tool?: string): DenialText {
  const commands = preview.commands ?? []
  const message = withoutCommands(preview.why ?? '', commands)
  return {
    message: formatDenial({ code: preview.verdict, message, cause: preview.cause, tool, commands }),
    commands,
  }
}
