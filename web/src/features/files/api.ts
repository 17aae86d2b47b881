import { buildPath } from '../../lib/urlPath.ts'
import { ApiError } from '../../lib/http.ts'
import { callReadOnlyTool } from '../tools/readApi.ts'
import { fetchWithAuth, requestVoid, request } from '../../lib/request.ts'

/** A folder or file of a node. */
export interface FileLocation {
  readonly cluster: string
  readonly node: string
  readonly path: string
}

/** What `get_file_info` gives. */
export interface FileInfo {
  readonly path: string
  readonly kind: string
  readonly size: number
  readonly mode: string
  readonly owner: string
  readonly changedAt: string
}

export interface DirectoryEntry {
  readonly name: string
  readonly kind: 'file' | 'folder' | 'link' | 'other'
  readonly size: number
  readonly changedAt: string
}

/** What `list_directory` gives. */
export interface DirectoryListing {
  readonly path: string
  readonly entries: readonly DirectoryEntry[]
  readonly leftOut: number
  readonly thereIsMore: boolean
  readonly notRead: string | null
}

/** What `read_file` gives: a part of a text, and where the rest begins. */
export interface TextChunk {
  readonly text: string
  readonly next: number | null
}

/** As many rows as a result may have without being cut, with names as they mostly are. */
const MOST = 400

export const getFileInfo = (spot: FileLocation): Promise<FileInfo> => callReadOnlyTool('get_file_info', { ...spot })

/** What lies in a folder; with words, what has them in its name there and further down. */
export async function listDirectory(spot: FileLocation, hidden: boolean, words: string, limit = MOST): Promise<DirectoryListing> {
  const listing = await (words === ''
    ? callReadOnlyTool<DirectoryListing | string>('list_directory', { ...spot, show_hidden: hidden, limit })
    : callReadOnlyTool<DirectoryListing | string>('search_files', { ...spot, pattern: `*${words}*`, limit }))
  if (typeof listing !== 'string') {
    return listing
  }
  // Long names made it too long to be given whole.
  return listDirectory(spot, hidden, words, Math.ceil(limit / 4))
}

export const readTextFile = (spot: FileLocation, from: number): Promise<TextChunk> => callReadOnlyTool('read_file', { ...spot, from })

/** A whole file; `told` hears which share of it has come. */
export async function downloadFile(
  spot: FileLocation,
  told: (share: number) => void,
  signal: AbortSignal,
): Promise<Blob> {
  const { headers, body } = await fetchWithAuth('/api/files/export', { method: 'POST', body: spot, signal })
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
    throw new ApiError(0, { detail: 'The file broke off before its end; nothing was saved.' })
  }
}

const upload = (id: string) => buildPath('api', 'files', 'uploads', id)

/** Whether a call that was approved waits for this file now. */
export const isUploadExpected = (id: string): Promise<boolean> => request(upload(id))

export const uploadFileContent = (id: string, file: File): Promise<void> =>
  requestVoid(upload(id), { method: 'PUT', file, signal: new AbortController().signal })
