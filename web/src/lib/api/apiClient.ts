import createClient, { defaultBodySerializer, type FetchOptions, type RequestBodyOption } from 'openapi-fetch'
import type { paths } from '../../contract/rest.gen.ts'
import { localizeTimes } from '../timeZone.ts'
import { DEFAULT_TIMEOUT_MS, sendRequest } from './http.ts'
import { sendOnce } from './idempotency.ts'
import { readVersion, toIfMatch, type Version, type Versioned } from './versions.ts'

type Method = 'get' | 'post' | 'put' | 'patch' | 'delete'

/** The paths that support a method. */
type PathFor<M extends Method> = { [P in keyof paths]: paths[P][M] extends object ? P : never }[keyof paths]

interface TransportOptions extends Pick<FetchOptions<unknown>, 'pathSerializer' | 'querySerializer'> {
  /** Cancels the request. It replaces the timeout. */
  readonly signal?: AbortSignal
  readonly timeoutMs?: number
  /** Marks a POST that changes nothing, and so needs no `Idempotency-Key`. */
  readonly isRead?: boolean
  /** Asks the server to respond as soon as a long-running action has started. */
  readonly respondAsync?: boolean
  /** The version of the setting that the user has edited. Sent as `If-Match`. */
  readonly version?: Version
  readonly headers?: Readonly<Record<string, string>>
}

/** The `path`, `query` and `body` that the operation declares. A query parameter that is null is omitted. */
type Options<Operation> = Operation extends { readonly parameters: infer Parameters }
  ? Parameters & RequestBodyOption<Operation> & TransportOptions
  : never

type Arguments<Operation> =
  TransportOptions extends Options<Operation> ? [options?: Options<Operation>] : [options: Options<Operation>]

type JsonContent<Response> = Response extends { content: { 'application/json': infer Json } }
  ? Json
  : undefined

/** The JSON of a successful response, or undefined if it has no body. The library's own type loses read-only arrays. */
type Result<Operation> = Operation extends { readonly responses: infer Responses }
  ? JsonContent<Responses[keyof Responses]>
  : never

interface UntypedOptions extends TransportOptions {
  readonly path?: unknown
  readonly query?: unknown
  readonly body?: unknown
}

/** Runs `send` with the headers that identify the user, and may run it again. */
export type Authenticate = <T>(send: (headers: Readonly<Record<string, string>>) => Promise<T>) => Promise<T>

const client = createClient<paths>({
  fetch: sendRequest,
  bodySerializer: (body: unknown) => (body instanceof Blob ? body : defaultBodySerializer(body)),
})

/** The signatures in `createApi` have checked the arguments already. */
const requestUnchecked = client.request as (
  method: Method,
  url: string,
  init: object,
) => Promise<{ readonly data?: unknown; readonly response: Response }>

/** Creates a client whose paths, parameters, bodies and results are those of the OpenAPI document. It throws `ApiError`. */
export function createApi(authenticate: Authenticate, { isAnonymous = false } = {}) {
  function request(method: Method, url: string, parseAs: 'json' | 'stream', options: UntypedOptions = {}) {
    const { path, query, signal, timeoutMs, isRead, respondAsync, version, headers, ...init } = options
    const send = (idempotencyKey?: string) =>
      authenticate((authHeaders) =>
        requestUnchecked(method, url, {
          ...init,
          parseAs,
          params: { path, query },
          signal: signal ?? AbortSignal.timeout(timeoutMs ?? DEFAULT_TIMEOUT_MS),
          headers: {
            'content-type': init.body instanceof Blob ? 'application/octet-stream' : undefined,
            'idempotency-key': idempotencyKey,
            'if-match': toIfMatch(version),
            prefer: respondAsync ? 'respond-async' : undefined,
            ...authHeaders,
            ...headers,
          },
        }),
      )
    return method === 'get' || isRead || isAnonymous
      ? send()
      : sendOnce(JSON.stringify([method, url, path, query, version, init.body]), send)
  }

  const createMethod =
    <M extends Method>(method: M) =>
    async <P extends PathFor<M>>(url: P, ...[options]: Arguments<paths[P][M]>) =>
      localizeTimes((await request(method, url, 'json', options)).data) as Result<paths[P][M]>

  const createVersionedMethod =
    <M extends Method>(method: M) =>
    async <P extends PathFor<M>>(url: P, ...[options]: Arguments<paths[P][M]>) => {
      const { data, response } = await request(method, url, 'json', options)
      const body = localizeTimes(data as object | undefined)
      return { ...body, version: readVersion(response) } as Versioned<NonNullable<Result<paths[P][M]>>>
    }

  return {
    get: createMethod('get'),
    post: createMethod('post'),
    put: createMethod('put'),
    patch: createMethod('patch'),
    delete: createMethod('delete'),
    /** Adds the response's `ETag` to the result, as `version`. */
    getVersioned: createVersionedMethod('get'),
    putVersioned: createVersionedMethod('put'),
    /** Returns the unread response, for text, files and streams. */
    send: async <M extends Method, P extends PathFor<M>>(
      method: M,
      url: P,
      ...[options]: Arguments<paths[P][M]>
    ) => (await request(method, url, 'stream', options)).response,
  }
}

/** For the requests that start, refresh or end a session. It sends no access token. */
export const anonymousApi = createApi((send) => send({}), { isAnonymous: true })
