import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import {
  DATACENTER_PAGES,
  NODE_PAGES,
  PROXMOX_PAGE,
} from '../src/features/clusters/resources/proxmoxPages.ts'

const server = join(import.meta.dirname, '../../src')
const read = (path: string): string => readFileSync(join(server, path), 'utf8')

const KNOWN_ERRORS = 'Integrations/Clusters/KnownErrors/Entries'
const ADVICE_FILES = [
  'Monitoring/Problems/Fixes/remedies.tsv',
  'Monitoring/Problems/problem-kinds.tsv',
  'Monitoring/Problems/Recommendations/recommendation-kinds.tsv',
  ...readdirSync(join(server, KNOWN_ERRORS)).map((file) => `${KNOWN_ERRORS}/${file}`),
]
/** The pages of Jarvis itself. */
const OWN_PAGE = /(?<!in Proxmox under )(?:Settings|Backups) → /g

const linesWithPaths = ADVICE_FILES.flatMap((file) => read(file).split('\n')).filter((line) =>
  line.includes('→'),
)

it('links every menu path that advice names, in its full length', () => {
  const hasUnlinkedPath = (line: string) =>
    line
      .replaceAll(OWN_PAGE, '')
      .split(PROXMOX_PAGE)
      .some((part, index) => index % 2 === 0 && part.includes('→'))

  expect(linesWithPaths).not.toEqual([])
  expect(linesWithPaths.filter(hasUnlinkedPath)).toEqual([])
})

it('advice says that such a page is in Proxmox', () => {
  const lacksProduct = (line: string) => {
    const [before = '', page] = line.split(PROXMOX_PAGE)
    return page !== undefined && !before.endsWith('in Proxmox under ')
  }

  expect(linesWithPaths.filter(lacksProduct)).toEqual([])
})

it.each([
  { list: 'DatacenterTabs', pages: DATACENTER_PAGES },
  { list: 'NodeTabs', pages: NODE_PAGES },
])('the server builds a link to each tab in $list', ({ list, pages }) => {
  const [, tabs = ''] =
    new RegExp(`${list} =\\s*\\[([^\\]]*)`).exec(read('Integrations/Clusters/Queries/ProxmoxLinkApi.cs')) ??
    []

  expect(Object.values(pages).filter((tab) => !tabs.includes(`"${tab}"`))).toEqual([])
})
