/** Who asked, as the gate knows them, in words: a runbook is named without the incident that it acts for. */
export function formatActor(actor: string): string {
  const [kind, name = ''] = actor.split(':')
  return kind === 'runbook' ? `Runbook “${name.replaceAll('-', ' ')}”` : actor
}

/** The words that follow the requester's name in an approval request. */
export const describeRequest = (channel: string): string =>
  channel === 'runbook' ? 'proposed this fix' : `requested this via ${channel}`
