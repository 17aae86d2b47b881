import { vi } from 'vitest'

type Reply = { readonly status: number; readonly body?: unknown }

export interface RecordedRequest {
  readonly method: string
  readonly url: string
  readonly body: unknown
}

export const problemResponse = (status: number, code: string, detail: string): Reply => ({
  status,
  body: { status, code, detail },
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
    requests.push({ method, url, body: text ? JSON.parse(text) : null })
    const list = queues.get(`${method} ${url}`)
    const reply = list && list.length > 1 ? list.shift() : list?.[0]
    if (!reply) {
      throw new TypeError(`No mocked reply for ${method} ${url}`)
    }
    const body = reply.body === undefined ? null : JSON.stringify(reply.body)
    return new Response(body, { status: reply.status, headers: { 'content-type': 'application/json' } })
  })
  return requests
}
