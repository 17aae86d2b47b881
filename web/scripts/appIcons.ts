import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import type { Plugin } from 'vite'

const MODULE_ID = 'virtual:app-icons'
const CATALOG = join(import.meta.dirname, '../../src/Maintenance/Apps/Catalog/known-apps.tsv')

interface IconData {
  readonly slug: string
  readonly license?: { readonly type: string }
}

const readPackageFile = (name: string) =>
  readFileSync(createRequire(import.meta.url).resolve(`simple-icons/${name}`), 'utf8')

/** Simple Icons is CC0, but some of its icons have a license of their own. Those are not bundled. */
function readPath(icons: readonly IconData[], slug: string): string | undefined {
  const icon = icons.find((entry) => entry.slug === slug)
  if (!icon || (icon.license && icon.license.type !== 'CC0-1.0')) {
    throw new Error(`Simple Icons has no CC0 icon '${slug}'. Replace it with '-' in known-apps.tsv.`)
  }
  return /<path d="([^"]+)"/.exec(readPackageFile(`icons/${slug}.svg`))?.[1]
}

/** Provides the icons that the server's catalog of apps names. */
export const appIcons: Plugin = {
  name: 'app-icons',
  resolveId: (id) => (id === MODULE_ID ? `\0${MODULE_ID}` : null),
  load: (id) => {
    if (id !== `\0${MODULE_ID}`) {
      return null
    }
    const icons: readonly IconData[] = JSON.parse(readPackageFile('icons.json'))
    const rows = readFileSync(CATALOG, 'utf8').trim().split('\n').slice(1)
    const slugs = rows.map((row) => row.split('\t')[1] ?? '-').filter((slug) => slug !== '-')
    const paths = Object.fromEntries(slugs.map((slug) => [slug, readPath(icons, slug)]))
    return `export default ${JSON.stringify(paths)}`
  },
}
