import type { AuditActionPage, AuditPage, AuditVerification } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'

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

const toQuery = ({ actor, tool, verdict, text, from, until }: AuditFilter) => ({
  actor: actor || null,
  tool: tool || null,
  verdict: verdict || null,
  text: text || null,
  from: from || null,
  until: until || null,
})

/** Newest first. `before` is the previous page's `next`. */
export function getAuditActions(
  filter: AuditFilter,
  includeReads: boolean,
  before: number | null,
): Promise<AuditActionPage> {
  // An action has the verdict of its first entry, so a later denial is found by the action's result.
  const query =
    filter.verdict === 'DENIED' ? { ...toQuery(filter), verdict: null, result: 'denied' } : toQuery(filter)
  const reads = includeReads || filter.verdict === 'ALLOW' ? true : null
  return api.get('/api/audit/actions', { query: { ...query, reads, before, limit: 100 } })
}

export const getAuditEntriesForCall = (call: string): Promise<AuditPage> =>
  api.get('/api/audit/{auditId}', { path: { auditId: call } })

/** Returns the matching entries as JSON Lines. */
export const exportAudit = (filter: AuditFilter): Promise<string> =>
  api
    .send('get', '/api/audit/export', { query: toQuery(filter), timeoutMs: FULL_SCAN_TIMEOUT_MS })
    .then((response) => response.text())

export const verifyAudit = (): Promise<AuditVerification> =>
  api.get('/api/audit/verify', { timeoutMs: FULL_SCAN_TIMEOUT_MS })
