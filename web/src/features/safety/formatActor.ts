import type { ApprovalView } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'

const channelNames: Readonly<Record<string, string>> = {
  rest: 'the dashboard or API',
  mcp: 'MCP',
  telegram: 'Telegram',
}

/** Names the user, program or runbook that requested an approval. A runbook's actor is `runbook:NAME:INCIDENT`. */
export function formatRequester({
  actor,
  person: user,
  channel,
}: Pick<ApprovalView, 'actor' | 'person' | 'channel'>): string {
  const [kind, name = ''] = actor.split(':')
  if (kind === 'runbook') {
    return `Requested by runbook “${capitalize(name.replaceAll('-', ' ').replace(/\bvm\b/, 'VM'))}”`
  }
  // The key's owner did not make the request, and may be the one who approves it.
  if (kind === 'key' || kind === 'mcp') {
    const client = `${kind === 'key' ? 'API key' : 'MCP client'} “${actor.slice(kind.length + 1)}”`
    return user ? `Requested by the ${client} of ${user}` : `Requested by the ${client}`
  }
  return `Requested by ${user ?? actor} via ${channelNames[channel] ?? channel}`
}
