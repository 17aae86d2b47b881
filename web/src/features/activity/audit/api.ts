import type { AuditPage, AuditVerification } from '../../../contract/rest.gen.ts'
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

const toQuery = (filter: AuditFilter) =>
  Object.fromEntries(Object.entries(filter).map(([name, value]) => [name, value || null]))

/** Newest first. `before` is the previous page's `next`. */
export const getAuditEntries = (filter: AuditFilter, before: number | null): Promise<AuditPage> =>
  request('/api/audit', { query: { ...toQuery(filter), before, limit: 100 } })

export const getAuditEntriesForCall = (call: string): Promise<AuditPage> =>
  request(buildPath('api', 'audit', call))

/** Returns the matching entries as JSON Lines. */
export const exportAudit = (filter: AuditFilter): Promise<string> =>
  requestText('/api/audit/export', { query: toQuery(filter), timeoutMs: FULL_SCAN_TIMEOUT_MS })

export const verifyAudit = (): Promise<AuditVerification> =>
  request('/api/audit/verify', { timeoutMs: FULL_SCAN_TIMEOUT_MS })
