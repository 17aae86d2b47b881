import { ApiError } from '../../lib/api/http.ts'
import { api } from '../../lib/api/request.ts'
import { getRun } from './api.ts'

/** The server responds within 15 s; a longer read continues in the background. */
const TIMEOUT_MS = 30_000

/** Runs a read-only tool and returns its result. */
export async function callReadOnlyTool<T>(tool: string, args: Readonly<Record<string, unknown>>): Promise<T> {
  let response = await api.post('/api/tools/execute', {
    body: { tool, args },
    timeoutMs: TIMEOUT_MS,
    isRead: true,
  })
  while (response.outcome === 'running' && response.auditId !== null) {
    response = await getRun(response.auditId)
  }
  if (response.outcome !== 'completed') {
    const detail = response.why ?? `The tool ${tool} did not complete.`
    throw new ApiError(409, {
      code: 'FAILED',
      detail,
      cause: response.cause,
      fixCommands: response.commands ?? [],
    })
  }
  return response.result as T
}
