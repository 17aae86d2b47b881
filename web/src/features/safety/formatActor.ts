import type { ApprovalView } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'

const channelNames: Readonly<Record<string, string>> = {
  rest: 'the dashboard or API',
  mcp: 'MCP',
  telegram: 'Telegram',
}

/** Names the user or runbook that requested an approval. A runbook's actor is `runbook:NAME:INCIDENT`. */
export function formatRequester({
  actor,
  person: user,
  channel,
}: Pick<ApprovalView, 'actor' | 'person' | 'channel'>): string {
  const [kind, name = ''] = actor.split(':')
  if (kind === 'runbook') {
    return `Requested by runbook “${capitalize(name.replaceAll('-', ' ').replace(/\bvm\b/, 'VM'))}”`
  }
  return `Requested by ${user ?? actor} via ${channelNames[channel] ?? channel}`
}
