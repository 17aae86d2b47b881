import type { ToolCallResponse } from '../contract/rest.gen.ts'
import { run } from './gate.ts'
import { Problem } from './http.ts'
import { request } from './request.ts'

/** The server answers within 15 s, and a read goes on after that. */
const PATIENCE = 30_000

/** What a tool gives that only reads. */
export async function read<T>(tool: string, args: Readonly<Record<string, unknown>>): Promise<T> {
  let answer = await request<ToolCallResponse>('/api/tools/execute', {
    method: 'POST',
    body: { tool, args },
    patience: PATIENCE,
  })
  while (answer.outcome === 'running' && answer.auditId !== null) {
    answer = await run(answer.auditId)
  }
  if (answer.outcome !== 'completed') {
    throw new Problem(409, { code: 'FAILED', detail: answer.why ?? 'It could not be read.' })
  }
  return answer.result as T
}
