import type { ToolCallResponse } from '../../contract/rest.gen.ts'
import { getRun } from '../actions/api.ts'
import { ApiError } from '../../lib/http.ts'
import { request } from '../../lib/request.ts'

/** The server answers within 15 s, and a read goes on after that. */
const PATIENCE = 30_000

/** What a tool gives that only reads. */
export async function callReadOnlyTool<T>(tool: string, args: Readonly<Record<string, unknown>>): Promise<T> {
  let answer = await request<ToolCallResponse>('/api/tools/execute', {
    method: 'POST',
    body: { tool, args },
    timeoutMs: PATIENCE,
  })
  while (answer.outcome === 'running' && answer.auditId !== null) {
    answer = await getRun(answer.auditId)
  }
  if (answer.outcome !== 'completed') {
    throw new ApiError(409, { code: 'FAILED', detail: answer.why ?? 'It could not be read.' })
  }
  return answer.result as T
}
