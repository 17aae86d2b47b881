export interface PaletteEntry {
  readonly id: string
  readonly kind: 'node' | 'guest' | 'app' | 'storage' | 'cluster' | 'page' | 'setting' | 'manual' | 'command'
  readonly title: string
  readonly detail: string
  /** The title and the other search terms, in lower case. */
  readonly searchTexts: readonly [title: string, keywords: string]
  /** The status of a node, guest, app or storage. */
  readonly status: string | null
  /** A path to open, or a function to run. */
  readonly action: string | (() => void)
}

interface EntryOptions extends Pick<PaletteEntry, 'kind' | 'title' | 'detail' | 'action'> {
  /** The text that is ranked in place of the title, such as a guest's name without its VMID. */
  readonly searchTitle?: string
  readonly keywords?: string
  readonly status?: string
}

export function createEntry({
  kind,
  title,
  detail,
  action,
  searchTitle = title,
  keywords = '',
  status,
}: EntryOptions): PaletteEntry {
  return {
    id: `${kind} ${title} ${detail} ${typeof action === 'string' ? action : ''}`,
    kind,
    title,
    detail,
    searchTexts: [searchTitle.toLowerCase(), `${detail} ${keywords}`.toLowerCase()],
    status: status ?? null,
    action,
  }
}

export const createCommand = (
  title: string,
  detail: string,
  keywords: string,
  action: PaletteEntry['action'],
): PaletteEntry => createEntry({ kind: 'command', title, detail, keywords, action })
