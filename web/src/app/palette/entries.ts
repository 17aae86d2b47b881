import type { GuestView } from '../../contract/hubs.gen.ts'
import type { AppItem } from '../../contract/rest.gen.ts'
import { formatGuest } from '../../features/actions/resourceActions.ts'
import { appPath, formatAppGuest, getAppStatus } from '../../features/apps/appDisplay.ts'
import { type AccountRole, canOpen, hasRole, useSessionStore } from '../../features/auth/store.ts'
import type { Cluster } from '../../features/clusters/clusterState.ts'
import { supportsHa } from '../../features/clusters/supportsHa.ts'
import { fuzzySearch, tokenizeQuery } from '../../lib/fuzzy.ts'
import { usePathname } from '../../lib/routing/navigation.ts'
import { guestPath, nodePath, scopedPath, storagePath } from '../../lib/routing/paths.ts'
import { buildPath, matchPath } from '../../lib/routing/urlPath.ts'
import { setOverlay } from '../overlayStore.ts'
import { UNSCOPED_PATHS } from '../pages/settings/sectionGroups.ts'
import { sections } from '../pages/settings/sections.ts'
import { allDestinations, isScoped } from '../routing/destinations.ts'
import {
  getClusterCommands,
  getGuestCommands,
  getPowerCommands,
  namesGuestCommand,
} from './clusterCommands.ts'
import { getAppCommands } from './commands.ts'
import { createLogsEntry } from './logsEntry.ts'
import { createCommand, createEntry, type PaletteEntry } from './paletteEntry.ts'

/** Each guest has several commands, so a search creates them for at most this many guests per cluster. */
const MAX_GUESTS_WITH_COMMANDS = 50
const MAX_GUESTS_PER_WORD = 10

const getStatus = ({ missing, status }: { missing: boolean; status: string }) =>
  missing ? 'missing' : status

const createPageEntry = (title: string, detail: string, keywords: string, action: string) =>
  createEntry({ kind: 'page', title, detail, keywords, action })

/** Names are unique only within a cluster, so each entry names its cluster. */
function getResourceEntries({ key, header, nodes, guests, storages }: Cluster): PaletteEntry[] {
  return [
    ...Array.from(nodes.values(), (node) =>
      createEntry({
        kind: 'node',
        title: node.name,
        detail: header.name,
        status: getStatus(node),
        action: nodePath(key, node.name),
      }),
    ),
    ...Array.from(guests.values(), (guest) =>
      createEntry({
        kind: 'guest',
        title: formatGuest(guest),
        searchTitle: guest.name,
        detail: `${guest.node} · ${header.name}`,
        keywords: `${guest.vmid} ${guest.type === 'vm' ? 'vm' : 'ct container'} ${guest.tags.join(' ')}`,
        status: guest.template ? 'template' : getStatus(guest),
        action: guestPath(key, guest.vmid),
      }),
    ),
    ...Array.from(storages.values(), (storage) =>
      createEntry({
        kind: 'storage',
        title: storage.name,
        detail: `${storage.shared ? 'shared' : storage.node} · ${header.name}`,
        status: getStatus(storage),
        action: storagePath(key, storage),
      }),
    ),
  ]
}

const createAppEntry = (app: AppItem, clusters: readonly Cluster[]): PaletteEntry =>
  createEntry({
    kind: 'app',
    title: app.title,
    detail: `${formatAppGuest(app)} · ${clusters.find(({ key }) => key === app.cluster)?.header.name ?? app.cluster}`,
    keywords: `${app.name} ${app.project ?? ''} ${app.kind}`,
    status: getAppStatus(app),
    action: appPath(app),
  })

function getPageEntries(
  clusters: readonly Cluster[],
  role: AccountRole | null,
  discoversApps: boolean,
): PaletteEntry[] {
  const user = { role, scope: useSessionStore.getState().scope }
  const scopes = clusters.map(({ key, header }) => ({ key, name: header.name }))
  const scopesWithAll = scopes.length > 1 ? [...scopes, { key: '', name: 'All clusters' }] : scopes
  return [
    ...allDestinations
      .filter((destination) => canOpen(user, destination))
      .filter(({ requires }) => requires !== 'ha' || clusters.some(supportsHa))
      .filter(({ requires }) => requires !== 'apps' || discoversApps || hasRole(role, 'admin'))
      .flatMap(({ title, target, keywords }) =>
        isScoped(target)
          ? scopesWithAll.map(({ key, name }) =>
              createPageEntry(title, name, keywords, scopedPath(key, target)),
            )
          : [createPageEntry(title, '', keywords, target)],
      ),
    ...(canOpen(user, { scope: 'wholeClusters' }) ? scopes : []).map(({ key, name }) =>
      createPageEntry('History', name, 'past replay time', buildPath('c', key, 'past')),
    ),
    ...(canOpen(user, { scope: 'wholeClusters' }) ? clusters : []).flatMap(({ key, header, nodes }) =>
      Array.from(nodes.keys(), (node) => createLogsEntry(key, node, header.name)),
    ),
    ...sections
      .filter(
        (section) =>
          hasRole(role, section.role) && !(user.scope && UNSCOPED_PATHS.has(`/settings/${section.id}`)),
      )
      .map(({ id, title }) =>
        createEntry({
          kind: 'setting',
          title: `Settings: ${title}`,
          detail: '',
          keywords: 'preferences options',
          action: `/settings/${id}`,
        }),
      ),
  ]
}

function getOpenGuestCommands(clusters: readonly Cluster[]): PaletteEntry[] {
  const params = matchPath('/c/:cluster/guest/:vmid/:tab?', usePathname.getState().path)
  const cluster = clusters.find(({ key }) => key === params?.cluster)
  const guest = cluster?.guests.get(Number(params?.vmid))
  return cluster && guest ? [...getPowerCommands(cluster, guest), ...getGuestCommands(cluster, guest)] : []
}

/** The entries that do not depend on the query. `apps` is null while app discovery is off. */
export function buildPaletteEntries(
  clusters: readonly Cluster[],
  role: AccountRole | null,
  apps: readonly AppItem[] | null = null,
): readonly PaletteEntry[] {
  const isOperator = hasRole(role, 'operator')
  const terminalsCommand = createCommand('Terminals', '', 'ssh shell sessions', () => setOverlay('terminals'))
  return [
    ...(isOperator ? getOpenGuestCommands(clusters) : []),
    ...clusters.map(({ key, header }) =>
      createEntry({
        kind: 'cluster',
        title: header.name,
        detail: 'Overview',
        keywords: 'cluster',
        action: scopedPath(key, 'overview'),
      }),
    ),
    ...getPageEntries(clusters, role, apps !== null),
    ...(isOperator ? [...clusters.flatMap(getClusterCommands), terminalsCommand] : []),
    ...getAppCommands(),
    ...clusters.flatMap(getResourceEntries),
    ...(apps ?? []).map((app) => createAppEntry(app, clusters)),
  ]
}

/** The guests that best match a word of the query, followed by the cluster's first guests. */
function findGuests(cluster: Cluster, words: readonly string[]): readonly GuestView[] {
  const guests = [...cluster.guests.values()]
  const named = words.flatMap((word) =>
    fuzzySearch(guests, word, MAX_GUESTS_PER_WORD, ({ name, vmid }) => [name.toLowerCase(), String(vmid)]),
  )
  return [...new Set([...named, ...guests.slice(0, MAX_GUESTS_WITH_COMMANDS)])].slice(
    0,
    MAX_GUESTS_WITH_COMMANDS,
  )
}

const IPV4_ADDRESS = /^(\d{1,3}\.){2,3}\d{0,3}$/

/** Addresses are not part of the live state. The guest table loads them. */
const createAddressEntry = (address: string): PaletteEntry =>
  createEntry({
    kind: 'page',
    title: `Find guests with the address ${address}`,
    detail: '',
    action: `${scopedPath('', 'guests')}?q=${address}`,
  })

/** Creates a search over a fixed state, so that the results do not move while the palette is open. */
export function createPaletteSearch(
  clusters: readonly Cluster[],
  role: AccountRole | null,
  apps: readonly AppItem[] | null = null,
) {
  let entries: readonly PaletteEntry[] | undefined
  return (query: string, limit: number): readonly PaletteEntry[] => {
    entries ??= buildPaletteEntries(clusters, role, apps)
    if (IPV4_ADDRESS.test(query.trim())) {
      return [createAddressEntry(query.trim())]
    }
    const words = tokenizeQuery(query)
    // A name or ID alone finds only the guest. Its commands appear once the query names one.
    const guestCommands =
      hasRole(role, 'operator') && words.some(namesGuestCommand)
        ? clusters.flatMap((cluster) =>
            findGuests(cluster, words).flatMap((guest) => getGuestCommands(cluster, guest)),
          )
        : []
    const matches = fuzzySearch([...entries, ...guestCommands], query, limit, (entry) => entry.searchTexts)
    // The commands of the open guest are in both lists.
    return [...new Map(matches.map((entry) => [entry.id, entry])).values()]
  }
}
