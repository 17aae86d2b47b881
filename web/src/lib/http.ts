import type { ProblemDetails } from '../contract/problem.ts'
import { splitCommands } from './commands.ts'

const TIMEOUT = 15_000

/** A refusal in the server's words; status 0 when it could not be reached. */
export class ApiError extends Error {
  readonly status: number
  readonly code: string
  readonly traceId: string | null
  readonly commands: readonly string[]

  constructor(status: number, details: ProblemDetails) {
    const illegal = Object.values(details.errors ?? {})
      .flat()
      .join(' ')
    super(illegal || details.detail || details.title || `The server answered ${status}`)
    this.status = status
    this.code = details.code ?? ''
    this.traceId = details.traceId ?? null
    this.commands = details.cure ?? splitCommands(details.detail ?? '').commands
  }
}

export async function sendRequest(path: string, init: RequestInit = {}): Promise<Response> {
  let answer: Response
  try {
    answer = await fetch(path, { credentials: 'same-origin', signal: AbortSignal.timeout(TIMEOUT), ...init })
  } catch (cause) {
    const late = cause instanceof DOMException && cause.name === 'TimeoutError'
    throw new ApiError(0, {
      detail: late ? 'The server did not answer in time' : 'The server cannot be reached',
    })
  }
  if (answer.ok) {
    return answer
  }
  throw new ApiError(answer.status, await details(answer))
}

async function details(answer: Response): Promise<ProblemDetails> {
  const isJson = answer.headers.get('content-type')?.includes('json')
  if (!isJson) {
    return {}
  }
  try {
    return (await answer.json()) as ProblemDetails
  } catch {
    return {}
  }
}
