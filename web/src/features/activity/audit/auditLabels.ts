import { capitalize } from '../../../lib/format.ts'

export const VERDICT_LABELS: Readonly<Record<string, string>> = {
  ALLOW: 'Allowed (read-only)',
  ALLOW_LOGGED: 'Allowed',
  NEEDS_HUMAN: 'Confirmation requested',
  NEEDS_FACTOR: 'Passphrase requested',
  DENY_ARGS: 'Refused: invalid arguments',
  DENY_BLACK: 'Refused: blocked tool',
  DENY_BUDGET: 'Refused: limit reached',
  DENY_EXPIRED: 'Refused: approval expired',
  DENY_KILL: 'Refused: kill switch',
  DENY_PATH: 'Refused: forbidden path',
  DENY_PROTECTED: 'Refused: protected target',
  DENY_QUESTION: 'Refused: only a question',
  DENY_REPLAY: 'Refused: not approved',
  DENY_ROLE: 'Refused: no permission',
  DENY_SSRF: 'Refused: forbidden address',
  DENY_STATE: 'Refused: invalid state',
  DENY_TAINT: 'Refused: untrusted text',
  APPROVED: 'Approved',
  DENIED: 'Denied',
  EDITED: 'Request edited',
  UNDENIED: 'Denial undone',
  FILES_ALLOWED: 'Reading files allowed',
  FILES_REVOKED: 'Reading files revoked',
  KILL_ON: 'Kill switch turned on',
  KILL_OFF: 'Kill switch turned off',
  BREAK_GLASS: 'Break-glass started',
  BREAK_GLASS_ENDED: 'Break-glass ended',
  KEYWORD_SET: 'Passphrase set',
  KEYWORD_CLEARED: 'Passphrase removed',
  POLICY_SET: 'Policy changed',
}

const CHANNEL_LABELS: Readonly<Record<string, string>> = {
  rest: 'Dashboard or API',
  mcp: 'MCP',
  cli: 'Command line',
  monitor: 'Monitoring',
  switch: 'Kill switch',
}

const ACTOR_PREFIXES: Readonly<Record<string, string>> = {
  person: '',
  messenger: '',
  model: 'Assistant for ',
  mcp: 'MCP key ',
  key: 'API key ',
  runbook: 'Runbook ',
}

export const formatVerdict = (verdict: string): string => VERDICT_LABELS[verdict] ?? verdict

export const formatChannel = (channel: string): string => CHANNEL_LABELS[channel] ?? capitalize(channel)

/** Formats `model:ann` as "Assistant for ann". A runbook's actor also holds an incident id, which is left out. */
export function formatActor(actor: string): string {
  const [kind = '', ...parts] = actor.split(':')
  const prefix = ACTOR_PREFIXES[kind]
  if (prefix === undefined || parts.length === 0) {
    return actor
  }
  return prefix + (kind === 'runbook' ? parts[0] : parts.join(':'))
}
