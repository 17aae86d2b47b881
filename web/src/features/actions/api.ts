import type {
  ApprovalView,
  AuditPage,
  AuditVerification,
  DecisionRequest,
  KillSwitchView,
  RunView,
  ToolCallResponse,
  ToolView,
} from '../../contract/rest.gen.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { request, requestText } from '../../lib/request.ts'

/** The server answers within 15 s and lets what takes longer go on. */
const PATIENCE = 30_000

export interface ToolCallRequest {
  readonly tool: string
  readonly args: Readonly<Record<string, unknown>>
}

export const getTools = (): Promise<readonly ToolView[]> => request('/api/tools')

/** What the call would do and whether it may; nothing is done. */
export const planToolCall = ({ tool, args }: ToolCallRequest): Promise<ToolCallResponse> =>
  request('/api/tools/execute', { method: 'POST', body: { tool, args, dryRun: true }, timeoutMs: PATIENCE })

interface Sending {
  /** The person has read what it will do. */
  readonly confirmed: boolean
  /** What the plan that was read was about; the call is refused when that has changed. */
  readonly seen: string | null
  readonly idempotencyKey: string
}

export const executeToolCall = (
  { tool, args }: ToolCallRequest,
  { confirmed, seen, idempotencyKey: once }: Sending,
): Promise<ToolCallResponse> =>
  request('/api/tools/execute', {
    method: 'POST',
    body: { tool, args, confirmed, ...(seen === null ? {} : { seen }) },
    timeoutMs: PATIENCE,
    idempotencyKey: once,
    respondAsync: true,
  })

export const getRun = (auditId: string): Promise<ToolCallResponse> =>
  request(buildPath('api', 'tools', 'runs', auditId))

/** What runs now: one's own calls, and for operators those of all. */
export const getRuns = (): Promise<readonly RunView[]> => request('/api/tools/runs')

export const cancelRun = (auditId: string): Promise<unknown> =>
  request(buildPath('api', 'tools', 'runs', auditId, 'cancel'), { method: 'POST' })

/** Leaves out proposed fixes, which the dashboard lists from the health state. */
export async function getApprovals(all = false): Promise<readonly ApprovalView[]> {
  const listed: readonly ApprovalView[] = await request('/api/approvals', { query: { all } })
  return listed.filter(({ id }) => !id.startsWith('fix-'))
}

export const getApproval = (id: string): Promise<ApprovalView> => request(buildPath('api', 'approvals', id))

/** Null when it was denied, as was asked. */
export const decideApproval = (id: string, decision: Partial<DecisionRequest>): Promise<ToolCallResponse | null> =>
  request(buildPath('api', 'approvals', id, 'decide'), {
    method: 'POST',
    body: decision,
    timeoutMs: PATIENCE,
    respondAsync: true,
  })

export const getKillSwitch = (): Promise<KillSwitchView> => request('/api/monitor/killswitch')

export const setKillSwitch = (active: boolean): Promise<KillSwitchView> =>
  request('/api/monitor/killswitch', { method: 'PUT', body: { active } })

/** Which rows are meant: all that is not empty must fit. */
export interface AuditFilter {
  /** A part of who asked. */
  readonly actor: string
  readonly tool: string
  readonly verdict: string
  /** A part of the row's text. */
  readonly text: string
  /** Moments, the second no longer among them. */
  readonly from: string
  readonly until: string
}

const fitting = (filter: AuditFilter) =>
  Object.fromEntries(Object.entries(filter).map(([name, value]) => [name, value || null]))

/** Rows from the newest on, or from before the one that is named. */
export const getAuditEntries = (filter: AuditFilter, before: number | null): Promise<AuditPage> =>
  request('/api/audit', { query: { ...fitting(filter), before, limit: 100 } })

export const getAuditEntriesForCall = (call: string): Promise<AuditPage> => request(buildPath('api', 'audit', call))

/** All rows that fit as lines of JSON; a last line says where to go on when they are too many. */
export const exportAudit = (filter: AuditFilter): Promise<string> =>
  requestText('/api/audit/export', { query: fitting(filter), timeoutMs: 120_000 })

export const verifyAudit = (): Promise<AuditVerification> =>
  request('/api/audit/verify', { timeoutMs: 120_000 })
