import type { ProblemDetails, SecondFactorPrompt } from '../../contract/problem.ts'
import type { CauseCode } from '../../contract/rest.gen.ts'
import { localizeTimes } from '../timeZone.ts'

export const DEFAULT_TIMEOUT_MS = 15_000

/** An error response from the server. The status is 0 if there was no response. */
export class ApiError extends Error {
  readonly status: number
  readonly code: string
  /** The tool argument or policy field that the error concerns. */
  readonly argument: string | null
  readonly causeCode: CauseCode | null
  readonly traceId: string | null
  readonly commands: readonly string[]
  readonly secondFactor: SecondFactorPrompt | null
  readonly changedFields: readonly string[]
  readonly currentVersion: number

  constructor(status: number, details: ProblemDetails) {
    const validationErrors = Object.values(details.errors ?? {})
      .flat()
      .join(' ')
    super(validationErrors || details.detail || details.title || `The server returned status ${status}`)
    this.status = status
    this.code = details.code ?? ''
    this.argument = details.argument ?? null
    this.causeCode = details.cause ?? null
    this.traceId = details.traceId ?? null
    this.commands = details.fixCommands ?? []
    this.secondFactor = details.secondFactor ?? null
    this.changedFields = details.changedFields ?? []
    this.currentVersion = details.currentVersion ?? 0
  }
}

/** The reason why the safety gate refused a call or why the call failed, if it has a code. */
export const getCause = (error: unknown): CauseCode | null =>
  error instanceof ApiError ? error.causeCode : null

/** Throws an `ApiError` unless the response is a success. */
export async function sendRequest(request: Request): Promise<Response> {
  let response: Response
  try {
    response = await fetch(request)
  } catch (cause) {
    const timedOut = cause instanceof DOMException && cause.name === 'TimeoutError'
    throw new ApiError(0, {
      detail: timedOut ? 'The server did not respond in time' : 'The server cannot be reached',
    })
  }
  if (response.ok) {
    return response
  }
  throw new ApiError(response.status, await readProblemDetails(response))
}

async function readProblemDetails(response: Response): Promise<ProblemDetails> {
  const isJson = response.headers.get('content-type')?.includes('json')
  if (!isJson) {
    return {}
  }
  try {
    return localizeTimes((await response.json()) as ProblemDetails)
  } catch {
    return {}
  }
}
