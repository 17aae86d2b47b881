import type {
  AuditActionPage,
  AuditActionResult,
  AuditPage,
  AuditVerification,
} from '../../../contract/rest.gen.ts'
import { request, requestText } from '../../../lib/request.ts'
import { buildPath } from '../../../lib/urlPath.ts'

/** Export and verification read the whole log. */
const FULL_SCAN_TIMEOUT_MS = 120_000

/** An empty value matches all entries. */
export interface AuditFilter {
  /** A substring of the actor. */
  readonly actor: string
  readonly tool: string
  readonly verdict: string
  /** A substring of the entry's payload. */
  readonly text: string
  readonly from: string
  /** Exclusive. */
  readonly until: string
}

const toQuery = (filter: AuditFilter & { readonly result?: AuditActionResult }) =>
  Object.fromEntries(Object.entries(filter).map(([name, value]) => [name, value || null]))

/** Newest first. `before` is the previous page's `next`. */
export function getAuditActions(
  filter: AuditFilter,
  includeReads: boolean,
  before: number | null,
): Promise<AuditActionPage> {
  // An action has the verdict of its first entry, so a later denial is found by the action's result.
  const query = toQuery(filter.verdict === 'DENIED' ? { ...filter, verdict: '', result: 'denied' } : filter)
  const reads = includeReads || filter.verdict === 'ALLOW' ? 'true' : null
  return request('/api/audit/actions', { query: { ...query, reads, before, limit: 100 } })
}

export const getAuditEntriesForCall = (call: string): Promise<AuditPage> =>
  request(buildPath('api', 'audit', call))

/** Returns the matching entries as JSON Lines. */
export const exportAudit = (filter: AuditFilter): Promise<string> =>
  requestText('/api/audit/export', { query: toQuery(filter), timeoutMs: FULL_SCAN_TIMEOUT_MS })

export const verifyAudit = (): Promise<AuditVerification> =>
  request('/api/audit/verify', { timeoutMs: FULL_SCAN_TIMEOUT_MS })
