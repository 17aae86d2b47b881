import type { Role } from '../../../contract/rest.gen.ts'
import { hasRole } from '../../../features/auth/store.ts'
import type { SettingsSection } from './sections.ts'

export interface SettingsLink {
  readonly title: string
  readonly path: string
  readonly role?: Role | undefined
  /** The server renders this page, so the link bypasses the router. */
  readonly external?: boolean
}

export interface SettingsGroup {
  readonly title: string
  readonly links: readonly SettingsLink[]
}

/** Holds every section that no other group lists. */
const DEFAULT_GROUP = 'System'

const groups: readonly (SettingsGroup & { readonly sectionIds: readonly string[] })[] = [
  { title: 'Personal', sectionIds: ['account', 'appearance', 'apps'], links: [] },
  {
    title: 'Infrastructure',
    sectionIds: ['clusters', 'ssh', 'app-discovery', 'ups', 'monitoring', 'notifications', 'watchers'],
    links: [],
  },
  { title: 'Access', sectionIds: ['users', 'sso', 'safety', 'keys', 'wall'], links: [] },
  {
    title: 'Assistant',
    sectionIds: ['models', 'memory', 'voice'],
    links: [{ title: 'AI spending', path: '/spend', role: 'operator' }],
  },
  { title: 'Integrations', sectionIds: ['home', 'cameras', 'telegram'], links: [] },
  {
    title: 'Developer',
    sectionIds: [],
    links: [
      { title: 'Run a tool', path: '/tools' },
      { title: 'API reference', path: '/docs', external: true },
    ],
  },
  {
    title: DEFAULT_GROUP,
    sectionIds: [],
    links: [
      { title: 'Setup wizard', path: '/setup', role: 'admin' },
      { title: 'Manual', path: '/manual' },
    ],
  },
]

/** These pages cover the whole server, so a user with a scope cannot open them. */
export const UNSCOPED_PATHS = new Set([
  '/settings/monitoring',
  '/settings/notifications',
  '/settings/safety',
  '/settings/home',
  '/spend',
])

const findGroupTitle = (sectionId: string) =>
  groups.find((group) => group.sectionIds.includes(sectionId))?.title ?? DEFAULT_GROUP

/** Groups the sections and related pages that a role may open. Empty groups are omitted. */
export function groupSections(
  sections: readonly SettingsSection[],
  role: Role | null,
  isScoped = false,
): readonly SettingsGroup[] {
  return groups
    .map((group) => {
      const sectionLinks = sections
        .filter((section) => findGroupTitle(section.id) === group.title)
        .map((section) => ({ title: section.title, path: `/settings/${section.id}`, role: section.role }))
      return {
        title: group.title,
        links: [...sectionLinks, ...group.links].filter(
          (link) => hasRole(role, link.role) && !(isScoped && UNSCOPED_PATHS.has(link.path)),
        ),
      }
    })
    .filter((group) => group.links.length > 0)
}
