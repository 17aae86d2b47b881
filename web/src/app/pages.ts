import { matchPath } from '../lib/urlPath.ts'
import type { PageDefinition } from '../lib/pageDefinition.ts'
import wall from './old/page-wall.ts'

/** Every folder under pages/ is a page; nothing else registers one, save the wall, which shows panels. */
export const pages = [
  ...Object.values(import.meta.glob<PageDefinition>('../pages/*/index.ts', { eager: true, import: 'default' })),
  wall,
]

export const tabPages = pages.filter((page) => page.tab !== undefined).sort((a, b) => (a.tab ?? 0) - (b.tab ?? 0))

/** Where a page is gone to by its name: its own address, or the first of its places where that has parts. */
export const getDefaultPath = (page: PageDefinition): string => page.places?.[0]?.path ?? page.path

export interface PageMatch {
  readonly page: PageDefinition
  readonly cluster: string
  readonly params: Readonly<Record<string, string>>
}

export function findPage(path: string): PageMatch | null {
  for (const page of pages) {
    const params = matchPath(page.scope === 'app' ? page.path : `/c/:cluster${page.path}`, path)
    if (params) {
      return { page, cluster: page.scope === 'app' ? '' : (params.cluster ?? ''), params }
    }
  }
  return null
}
