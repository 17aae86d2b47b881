import { expect, it } from 'vitest'
import { getSectionPath, groupSections } from '../src/app/pages/settings/sectionGroups.ts'
import { sections } from '../src/app/pages/settings/sections.ts'
import { allDestinations, destinations, getDestinationPath } from '../src/app/routing/destinations.ts'
import { automationTabs } from '../src/features/automation/tabs.ts'
import { BACKUP_TABS } from '../src/features/backups/backupTabs.ts'
import { updateTabs } from '../src/features/updates/tabs.ts'
import type { Searchable } from '../src/lib/searchable.ts'
import { matchRoute } from './support/routes.ts'

interface EntryOptions extends Searchable {
  readonly keywords?: string
  readonly settings?: readonly string[]
  readonly role?: string
  readonly scope?: string
  readonly requires?: string
}

const createEntry = (kind: string, link: string, options: EntryOptions) => {
  const { title, keywords = '', settings = [], examples, role = 'viewer', scope = 'anyScope' } = options
  return { kind, link, title, keywords, settings, examples, role, scope, requires: options.requires }
}

const createTabEntries = (
  page: 'backups' | 'automation' | 'updates',
  tabs: readonly (EntryOptions & { id: string })[],
) =>
  tabs
    .filter(({ id }) => id !== '')
    .map((tab) =>
      createEntry('page', `/${page}/${tab.id}`, {
        ...tab,
        title: `${destinations[page].title}: ${tab.title}`,
      }),
    )

const scopedSettings = groupSections('admin', true).flat().map(getSectionPath)

const entries = [
  ...allDestinations.map((page) => createEntry('page', getDestinationPath(page, ''), page)),
  ...createTabEntries('backups', BACKUP_TABS),
  ...createTabEntries('updates', updateTabs),
  ...createTabEntries(
    'automation',
    automationTabs.map((tab) => ({ ...tab, scope: tab.allowScoped ? 'anyScope' : 'none' })),
  ),
  ...sections.map((section) => {
    const link = `/settings/${section.id}`
    const scope = scopedSettings.includes(link) ? 'anyScope' : 'none'
    return createEntry('setting', link, { ...section, title: `Settings: ${section.title}`, scope })
  }),
]

it('the server has the current pages and settings (run make gen)', async () => {
  const json = `[\n${entries.map((entry) => `  ${JSON.stringify(entry)}`).join(',\n')}\n]\n`
  await expect(json).toMatchFileSnapshot('../../src/Platform/Search/pages.gen.json')
})

it.each(entries)('$title has examples and opens a page', ({ link, examples }) => {
  expect(examples).not.toEqual([])
  expect(matchRoute(link).pageId).toBeTruthy()
})
