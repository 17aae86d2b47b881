import { getAuthHeaders, getTokenOwner, refreshAccessToken } from './tokens.ts'
import { ApiError, sendRequest } from './http.ts'

interface Ask {
  readonly method?: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'
  readonly query?: Readonly<Record<string, string | number | boolean | null>>
  readonly body?: unknown
  /** Sent as it is, in the place of a body. */
  readonly file?: Blob
  /** Ends it, in the place of any patience. */
  readonly signal?: AbortSignal
  /** Milliseconds; for what the server itself has to ask of others. */
  readonly timeoutMs?: number
  /** The same key twice does it once. */
  readonly idempotencyKey?: string
  /** What takes long is answered when it has begun, and is followed from here. */
  readonly respondAsync?: boolean
}

function init({ method = 'GET', body, file, signal, timeoutMs: patience, idempotencyKey: once, respondAsync: follows }: Ask): RequestInit {
  const headers: Record<string, string> = getAuthHeaders()
  if (once !== undefined) {
    headers['idempotency-key'] = once
  }
  if (follows) {
    headers.prefer = 'respond-async'
  }
  if (body !== undefined) {
    headers['content-type'] = 'application/json'
  }
  if (file !== undefined) {
    headers['content-type'] = 'application/octet-stream'
  }
  return {
    method,
    headers,
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    ...(file === undefined ? {} : { body: file }),
    ...(patience === undefined ? {} : { signal: AbortSignal.timeout(patience) }),
    ...(signal === undefined ? {} : { signal }),
  }
}

function address(path: string, query: Ask['query'] = {}): string {
  const given = Object.entries(query).filter(([, value]) => value !== null)
  const search = new URLSearchParams(given.map(([key, value]) => [key, String(value)])).toString()
  return search ? `${path}?${search}` : path
}

/** The answer as it comes, for what is too large to be read at once. */
export async function fetchWithAuth(path: string, ask: Ask): Promise<Response> {
  const url = address(path, ask.query)
  const asker = getTokenOwner()
  try {
    return await sendRequest(url, init(ask))
  } catch (problem) {
    if (!(problem instanceof ApiError) || problem.status !== 401 || !(await refreshAccessToken())) {
      throw problem
    }
    // What one person asked for is never asked for as another, who signed in in another tab.
    if (asker !== null && getTokenOwner() !== asker) {
      throw problem
    }
    return await sendRequest(url, init(ask))
  }
}

/** Asks with the session's token, which is renewed once when it is refused. */
export async function request<T>(path: string, ask: Ask = {}): Promise<T> {
  const text = await (await fetchWithAuth(path, ask)).text()
  // What succeeds may have nothing to tell.
  return (text === '' ? null : JSON.parse(text)) as T
}

/** The same where what succeeds is a file. */
export const requestText = async (path: string, ask: Ask): Promise<string> => (await fetchWithAuth(path, ask)).text()

/** The same where success has nothing to tell. */
export async function requestVoid(path: string, ask: Ask): Promise<void> {
  await fetchWithAuth(path, ask)
}
