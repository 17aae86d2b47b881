import type { Policy } from '../../../contract/rest.gen.ts'

export type PolicyLimit = 'writesPerHour' | 'writesPerIncident' | 'requestsPerMinute' | 'approvalMinutes'

interface About {
  readonly limit: PolicyLimit
  readonly label: string
  readonly hint: string
}

export const policyLimits: readonly About[] = [
  {
    limit: 'writesPerHour',
    label: 'Changes in an hour',
    hint: 'By one model, key or MCP client on one cluster: 1 to 10,000. What a person does is not counted.',
  },
  {
    limit: 'writesPerIncident',
    label: 'Changes by runbooks in an hour',
    hint: 'For one incident, all runbooks together: 1 to 100.',
  },
  {
    limit: 'requestsPerMinute',
    label: 'Questions in a minute',
    hint: 'How often one caller may ask for an approval: 1 to 1,000.',
  },
  {
    limit: 'approvalMinutes',
    label: 'Minutes that a call waits',
    hint: 'For a person to approve it: 1 to 60.',
  },
]

/** Which limit the server's words are about: "writesPerHour must be 1 to 10000." */
export const findLimitInMessage = (words: string): PolicyLimit | null =>
  policyLimits.find(({ limit }) => words.startsWith(`${limit} `))?.limit ?? null

export type LimitInputs = Readonly<Partial<Record<PolicyLimit, string>>>

/** What was typed in the place of what holds. */
export const withLimits =
  (typed: LimitInputs) =>
  (now: Policy): Policy => ({
    ...now,
    ...Object.fromEntries(Object.entries(typed).map(([limit, text]) => [limit, Number(text)])),
  })
