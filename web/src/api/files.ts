import { path } from '../lib/match.ts'
import { Problem } from './http.ts'
import { read } from './read.ts'
import { answered, order, request } from './request.ts'

/** A folder or file of a node. */
export interface Spot {
  readonly cluster: string
  readonly node: string
  readonly path: string
}

/** What `get_file_info` gives. */
export interface FileFacts {
  readonly path: string
  readonly kind: string
  readonly size: number
  readonly mode: string
  readonly owner: string
  readonly changedAt: string
}

export interface Entry {
  readonly name: string
  readonly kind: 'file' | 'folder' | 'link' | 'other'
  readonly size: number
  readonly changedAt: string
}

/** What `list_directory` gives. */
export interface Listing {
  readonly path: string
  readonly entries: readonly Entry[]
  readonly leftOut: number
  readonly thereIsMore: boolean
  readonly notRead: string | null
}

/** What `read_file` gives: a part of a text, and where the rest begins. */
export interface TextPart {
  readonly text: string
  readonly next: number | null
}

/** As many rows as a result may have without being cut, with names as they mostly are. */
const MOST = 400

export const factsOf = (spot: Spot): Promise<FileFacts> => read('get_file_info', { ...spot })

/** What lies in a folder; with words, what has them in its name there and further down. */
export async function listingOf(spot: Spot, hidden: boolean, words: string, limit = MOST): Promise<Listing> {
  const listing = await (words === ''
    ? read<Listing | string>('list_directory', { ...spot, show_hidden: hidden, limit })
    : read<Listing | string>('search_files', { ...spot, pattern: `*${words}*`, limit }))
  if (typeof listing !== 'string') {
    return listing
  }
  // Long names made it too long to be given whole.
  return listingOf(spot, hidden, words, Math.ceil(limit / 4))
}

export const textOf = (spot: Spot, from: number): Promise<TextPart> => read('read_file', { ...spot, from })

/** A whole file; `told` hears which share of it has come. */
export async function contentOf(
  spot: Spot,
  told: (share: number) => void,
  signal: AbortSignal,
): Promise<Blob> {
  const { headers, body } = await answered('/api/files/export', { method: 'POST', body: spot, signal })
  const size = Number(headers.get('content-length'))
  let come = 0
  const counted = body?.pipeThrough(
    new TransformStream<Uint8Array, Uint8Array>({
      transform(piece, on) {
        come += piece.length
        told(come / size)
        on.enqueue(piece)
      },
    }),
  )
  try {
    // The browser keeps what is large on disk, not in the page.
    return await new Response(counted ?? null).blob()
  } catch {
    throw new Problem(0, { detail: 'The file broke off before its end; nothing was saved.' })
  }
}

const upload = (id: string) => path('api', 'files', 'uploads', id)

/** Whether a call that was approved waits for this file now. */
export const isWanted = (id: string): Promise<boolean> => request(upload(id))

export const give = (id: string, file: File): Promise<void> =>
  order(upload(id), { method: 'PUT', file, signal: new AbortController().signal })
