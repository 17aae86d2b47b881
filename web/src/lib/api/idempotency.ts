import { randomId } from '../randomId.ts'
import { ApiError } from './http.ts'

/** After this long, the same request is a new decision of the user. */
const MAX_AGE_MS = 10 * 60_000

/** The last write, until the server has answered it. */
let unanswered: { readonly request: string; readonly key: string; readonly sentAt: number } | null = null

/** The response was lost on its way, or a proxy gave up waiting for it. */
const mayHaveRun = (error: unknown) => error instanceof ApiError && [0, 502, 504].includes(error.status)

/**
 * Sends a write with its `Idempotency-Key`. A repeat of an unanswered write gets the same key, so the server runs it
 * once. Any other write in between makes it a new one: "on, off, on" must end with "on".
 */
export async function sendOnce<T>(request: string, send: (key: string) => Promise<T>): Promise<T> {
  if (unanswered?.request !== request || Date.now() - unanswered.sentAt > MAX_AGE_MS) {
    unanswered = { request, key: randomId(), sentAt: Date.now() }
  }
  const write = unanswered
  let isAnswered = true
  try {
    return await send(write.key)
  } catch (error) {
    isAnswered = !mayHaveRun(error)
    throw error
  } finally {
    if (isAnswered && unanswered === write) {
      unanswered = null
    }
  }
}
