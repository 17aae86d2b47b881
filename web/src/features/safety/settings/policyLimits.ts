import type { Policy } from '../../../contract/rest.gen.ts'
import { ApiError } from '../../../lib/api/http.ts'

export type PolicyLimit = 'writesPerHour' | 'writesPerIncident' | 'requestsPerMinute' | 'approvalMinutes'

interface LimitField {
  readonly limit: PolicyLimit
  readonly label: string
  readonly hint: string
}

export const policyLimits: readonly LimitField[] = [
  {
    limit: 'writesPerHour',
    label: 'Changes per hour',
    hint: 'Per model, API key or MCP client and cluster: 1 to 10,000. Actions by users are not counted.',
  },
  {
    limit: 'writesPerIncident',
    label: 'Runbook changes per hour',
    hint: 'Per problem, across all runbooks: 1 to 100.',
  },
  {
    limit: 'requestsPerMinute',
    label: 'Approval requests per minute',
    hint: 'Per caller: 1 to 1,000.',
  },
  {
    limit: 'approvalMinutes',
    label: 'Approval timeout (minutes)',
    hint: 'Time until a pending approval expires: 1 to 60.',
  },
]

/** Finds the limit that a server error refers to. */
export function findInvalidLimit(error: unknown): PolicyLimit | null {
  const argument = error instanceof ApiError ? error.argument : null
  return policyLimits.find(({ limit }) => limit === argument)?.limit ?? null
}

export type LimitInputs = Readonly<Partial<Record<PolicyLimit, string>>>

/** Returns a policy update that applies the edited limits. */
export const withLimits =
  (inputs: LimitInputs) =>
  (policy: Policy): Policy => ({
    ...policy,
    ...Object.fromEntries(Object.entries(inputs).map(([limit, text]) => [limit, Number(text)])),
  })
