import { vi } from 'vitest'

type Reply = { readonly status: number; readonly body?: unknown; readonly etag?: string | undefined }

export interface RecordedRequest {
  readonly method: string
  readonly url: string
  readonly body: unknown
  readonly ifMatch?: string
}

export const problemResponse = (status: number, code: string, detail: string): Reply => ({
  status,
  body: { status, code, detail },
})

export const conflictResponse = (currentVersion: number, ...changedFields: string[]): Reply => ({
  status: 412,
  body: { code: 'EDIT_CONFLICT', detail: 'Nothing was saved.', changedFields, currentVersion },
})

export const getRelativeUrl = ({ url }: Request): string => url.slice(new URL(url).origin.length)

/** Stubs `fetch`. Each route returns its replies in order and then repeats the last one. */
export function mockFetch(replies: Record<string, Reply | readonly Reply[]>): RecordedRequest[] {
  const requests: RecordedRequest[] = []
  const queues = new Map(Object.entries(replies).map(([key, value]) => [key, [value].flat()]))
  vi.stubGlobal('fetch', async (request: Request) => {
    const { method } = request
    const url = getRelativeUrl(request)
    const text = await request.text()
    const ifMatch = request.headers.get('if-match')
    requests.push({ method, url, body: text ? JSON.parse(text) : null, ...(ifMatch && { ifMatch }) })
    const list = queues.get(`${method} ${url}`)
    const reply = list && list.length > 1 ? list.shift() : list?.[0]
    if (!reply) {
      throw new TypeError(`No mocked reply for ${method} ${url}`)
    }
    const body = reply.body === undefined ? null : JSON.stringify(reply.body)
    const headers = { 'content-type': 'application/json', ...(reply.etag && { etag: reply.etag }) }
    return new Response(body, { status: reply.status, headers })
  })
  return requests
}
