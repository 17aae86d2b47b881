import type { AppItem, AppKind } from '../../contract/rest.gen.ts'
import { tokenizeQuery } from '../../lib/fuzzy.ts'
import { guestPath } from '../../lib/routing/paths.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import type { AppGuest } from './useApps.ts'

export const APP_SETTINGS_PATH = '/settings/app-discovery'
export const APP_FILTERS = ['all', 'problems', 'updates'] as const
export const OTHER_APPS = 'Other apps'

export type AppFilter = (typeof APP_FILTERS)[number]

export const APP_KINDS: Readonly<Record<AppKind, string>> = {
  docker: 'Docker container',
  podman: 'Podman container',
  systemd: 'systemd service',
  openrc: 'OpenRC service',
  script: 'Community script',
}

export const formatAppGuest = ({ guestName, vmid }: AppGuest): string =>
  formatGuest({ name: guestName, vmid })

export const guestAppsPath = ({ cluster, vmid }: AppGuest): string => `${guestPath(cluster, vmid)}/apps`

/** Opens the app's details on its guest's tab. */
export const appPath = (app: AppItem): string => `${guestAppsPath(app)}?app=${encodeURIComponent(app.id)}`

/** The state and the health in one word. */
export const getAppStatus = ({ state, health }: AppItem): string =>
  state === 'running' && (health === 'unhealthy' || health === 'starting') ? health : state

export const isFailing = (app: AppItem): boolean =>
  ['failed', 'restarting', 'unhealthy'].includes(getAppStatus(app))

export const hasUpdate = ({ update }: AppItem): boolean => update === 'available' || update === 'newerVersion'

const UPDATE_LABELS = {
  unknown: 'Unknown',
  upToDate: 'Up to date',
  available: 'Update available',
  pinned: 'Pinned',
}

export const formatUpdate = ({ update, newerVersion }: AppItem): string =>
  update === 'newerVersion' ? `${newerVersion} available` : UPDATE_LABELS[update]

const FILTERS: Readonly<Record<AppFilter, (app: AppItem) => boolean>> = {
  all: () => true,
  // An empty list must not suggest that unknown apps are healthy.
  problems: (app) => isFailing(app) || app.state === 'unknown',
  updates: hasUpdate,
}

export function filterApps(apps: readonly AppItem[], filter: AppFilter, query: string): readonly AppItem[] {
  const words = tokenizeQuery(query)
  return apps.filter(FILTERS[filter]).filter((app) => {
    const { title, name, project, image, kind, ports } = app
    const text = [title, name, formatAppGuest(app), project, image, kind, ...ports].join(' ').toLowerCase()
    return words.every((word) => text.includes(word))
  })
}

/** Groups the containers of each Compose project that has several. Undefined if there is no such project. */
export function createProjectGrouping(
  apps: readonly AppItem[],
  cluster: string,
  vmid: number | null,
): ((app: AppItem) => string) | undefined {
  const getTitle = (app: AppItem) =>
    `Compose project ${app.project}${vmid === null ? ` in ${formatAppGuest(app)}` : ''}${cluster === '' ? ` · ${app.cluster}` : ''}`
  const seen = new Set<string>()
  const shared = new Set<string>()
  for (const title of apps.filter(({ project }) => project !== null).map(getTitle)) {
    if (seen.has(title)) {
      shared.add(title)
    }
    seen.add(title)
  }
  if (shared.size === 0) {
    return undefined
  }
  return (app) => (app.project !== null && shared.has(getTitle(app)) ? getTitle(app) : OTHER_APPS)
}
