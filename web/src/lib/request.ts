import { ApiError, sendRequest } from './http.ts'
import { getAuthHeaders, getTokenOwner, refreshAccessToken } from './tokens.ts'

interface RequestOptions {
  readonly method?: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'
  /** Parameters with a null value are omitted. */
  readonly query?: Readonly<Record<string, string | number | boolean | null>>
  /** Sent as JSON. */
  readonly body?: unknown
  /** Sent unchanged, instead of `body`. */
  readonly file?: Blob
  /** Cancels the request. It replaces the timeout. */
  readonly signal?: AbortSignal
  readonly timeoutMs?: number
  /** Sent as `Idempotency-Key`, so a retry does not run the action twice. */
  readonly idempotencyKey?: string
  /** Asks the server to respond as soon as a long-running action has started. */
  readonly respondAsync?: boolean
}

function buildInit(options: RequestOptions): RequestInit {
  const { method = 'GET', body, file, signal, timeoutMs, idempotencyKey, respondAsync } = options
  const headers = getAuthHeaders()
  const init: RequestInit = { method, headers }
  if (idempotencyKey !== undefined) {
    headers['idempotency-key'] = idempotencyKey
  }
  if (respondAsync) {
    headers.prefer = 'respond-async'
  }
  if (file !== undefined) {
    headers['content-type'] = 'application/octet-stream'
    init.body = file
  } else if (body !== undefined) {
    headers['content-type'] = 'application/json'
    init.body = JSON.stringify(body)
  }
  if (signal !== undefined) {
    init.signal = signal
  } else if (timeoutMs !== undefined) {
    init.signal = AbortSignal.timeout(timeoutMs)
  }
  return init
}

function buildUrl(path: string, query: RequestOptions['query'] = {}): string {
  const entries = Object.entries(query).filter(([, value]) => value !== null)
  const search = new URLSearchParams(entries.map(([key, value]) => [key, String(value)])).toString()
  return search ? `${path}?${search}` : path
}

/** Sends a request with the access token. After a 401 response, refreshes the token and retries once. */
export async function fetchWithAuth(path: string, options: RequestOptions): Promise<Response> {
  const url = buildUrl(path, options.query)
  const owner = getTokenOwner()
  try {
    return await sendRequest(url, buildInit(options))
  } catch (error) {
    if (!(error instanceof ApiError) || error.status !== 401 || !(await refreshAccessToken())) {
      throw error
    }
    // A different user has signed in in another tab. The request must not be repeated under that account.
    if (owner !== null && getTokenOwner() !== owner) {
      throw error
    }
    return await sendRequest(url, buildInit(options))
  }
}

export async function requestText(path: string, options: RequestOptions): Promise<string> {
  const response = await fetchWithAuth(path, options)
  return response.text()
}

/** Returns the parsed JSON response, or null if the body is empty. */
export async function request<T>(path: string, options: RequestOptions = {}): Promise<T> {
  const text = await requestText(path, options)
  return (text === '' ? null : JSON.parse(text)) as T
}

export async function requestVoid(path: string, options: RequestOptions): Promise<void> {
  await fetchWithAuth(path, options)
}
