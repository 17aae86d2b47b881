import type { AccountRole } from '../../../contract/rest.gen.ts'
import { hasRole } from '../../../features/auth/store.ts'
import { type SettingsSection, sections } from './sections.ts'

export interface SettingsLink {
  readonly title: string
  readonly path: string
  readonly role?: AccountRole | undefined
  /** The server renders this page, so the link bypasses the router. */
  readonly external?: boolean
}

/** The sections of each settings page. The first names the page, and the URL of any of them opens it. */
const PAGES: readonly (readonly string[])[] = [
  ['account', 'apps'],
  ['appearance', 'wall'],
  ['clusters', 'ssh', 'allowed-changes', 'app-discovery'],
  ['monitoring', 'ups', 'watchers'],
  ['notifications', 'telegram'],
  ['models', 'web-search', 'memory'],
  ['voice', 'speech'],
  ['users', 'sso'],
  ['safety', 'recovery-key'],
  ['keys'],
  ['home', 'cameras'],
  ['about'],
]

const LINKS: readonly SettingsLink[] = [
  { title: 'Setup wizard', path: '/setup', role: 'admin' },
  { title: 'Manual', path: '/manual' },
  { title: 'AI spending', path: '/spend', role: 'operator' },
  { title: 'Run a tool', path: '/tools' },
  { title: 'API reference', path: '/docs', external: true },
]

/** These pages cover the whole server, so a user with a scope cannot open them. */
export const UNSCOPED_PATHS = new Set([
  '/settings/monitoring',
  '/settings/notifications',
  '/settings/safety',
  '/settings/home',
  '/spend',
])

export const getSectionPath = ({ id }: SettingsSection): string => `/settings/${id}`

const canOpen = (
  path: string,
  required: AccountRole | undefined,
  role: AccountRole | null,
  isScoped: boolean,
) => hasRole(role, required) && !(isScoped && UNSCOPED_PATHS.has(path))

/** The settings pages, each with the sections that a user may open. Empty pages are omitted. */
export const groupSections = (
  role: AccountRole | null,
  isScoped = false,
): readonly (readonly SettingsSection[])[] =>
  PAGES.map((ids) =>
    ids
      .flatMap((id) => sections.filter((section) => section.id === id))
      .filter((section) => canOpen(getSectionPath(section), section.role, role, isScoped)),
  ).filter((page) => page.length > 0)

/** The related pages outside Settings that a user may open. */
export const getRelatedLinks = (role: AccountRole | null, isScoped = false): readonly SettingsLink[] =>
  LINKS.filter((link) => canOpen(link.path, link.role, role, isScoped))
