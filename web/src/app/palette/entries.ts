import { runTool } from '../../features/actions/runTool.ts'
import { matchPath, buildPath as toPath } from '../../lib/urlPath.ts'
import { storagePath } from '../../lib/paths.ts'
import { getGuestPowerActions } from '../../features/actions/resourceActions.ts'
import { useLocation } from '../../lib/navigation.ts'
import type { Cluster } from '../../features/clusters/clusterState.ts'
import { hasRole, type Role } from '../../features/auth/store.ts'
import { focusOrOpenTerminal } from '../../features/terminal/store.ts'
import { type PaletteCommand, getPaletteCommands } from './commands.ts'
import type { PageDefinition, PageLink } from '../../lib/pageDefinition.ts'
import { pages } from '../pages.ts'

export interface PaletteEntry {
  readonly id: string
  readonly kind: 'node' | 'guest' | 'storage' | 'cluster' | 'page' | 'command'
  readonly title: string
  readonly about: string
  /** What is searched besides the title, in lower case. */
  readonly words: string
  readonly lower: string
  /** Its state, where it has one. */
  readonly state: string | null
  readonly go: string | (() => void)
}

type Given = Omit<PaletteEntry, 'id' | 'words' | 'lower' | 'state'> & {
  readonly words?: string
  readonly state?: string
}

const entry = ({ words = '', state, ...given }: Given): PaletteEntry => ({
  ...given,
  id: `${given.kind} ${given.title} ${given.about}`,
  words: `${given.about} ${words}`.toLowerCase(),
  lower: given.title.toLowerCase(),
  state: state ?? null,
})

const stateOf = ({ missing, status }: { missing: boolean; status: string }) => (missing ? 'missing' : status)

/** The name of the cluster stands behind everything of it, because names are its own. */
function targets(cluster: Cluster): PaletteEntry[] {
  const name = cluster.header.name
  const go = (...parts: (string | number)[]) => toPath('c', cluster.key, ...parts)
  const found: PaletteEntry[] = []
  for (const node of cluster.nodes.values()) {
    found.push(
      entry({
        kind: 'node',
        title: node.name,
        about: name,
        state: stateOf(node),
        go: go('node', node.name),
      }),
    )
  }
  for (const guest of cluster.guests.values()) {
    found.push(
      entry({
        kind: 'guest',
        title: guest.name,
        about: `${guest.vmid} · ${guest.node} · ${name}`,
        words: `${guest.type === 'vm' ? 'vm' : 'ct container'} ${guest.tags.join(' ')}`,
        state: guest.template ? 'template' : stateOf(guest),
        go: go('guest', guest.vmid),
      }),
    )
  }
  for (const storage of cluster.storages.values()) {
    found.push(
      entry({
        kind: 'storage',
        title: storage.name,
        about: `${storage.shared ? 'shared' : storage.node} · ${name}`,
        state: stateOf(storage),
        go: storagePath(cluster.key, storage),
      }),
    )
  }
  return found
}

/** Where a page can be gone to by its name alone; those that stand alone only if they say how they are found. */
function placesOf(page: PageDefinition): readonly PageLink[] {
  if (page.alone && !page.palette) {
    return []
  }
  const own = page.path.includes('/:') ? [] : [page as PageLink]
  return [...own, ...(page.places ?? [])]
}

function toPlace(page: PageDefinition, place: PageLink, clusters: readonly Cluster[]): PaletteEntry[] {
  const { title, path } = place
  const all = {
    kind: 'page',
    title,
    words: [...(page.palette ?? []), ...(place.palette ?? [])].join(' '),
  } as const
  if (page.scope === 'app') {
    return [entry({ ...all, about: '', go: path })]
  }
  return clusters.map(({ key, header }) => entry({ ...all, about: header.name, go: toPath('c', key) + path }))
}

const overview = ({ key, header }: Cluster): PaletteEntry =>
  entry({ kind: 'cluster', title: header.name, about: 'overview', words: 'cluster', go: toPath('c', key) })

const places = (clusters: readonly Cluster[], role: Role | null): PaletteEntry[] =>
  pages
    .filter((page) => hasRole(role, page.role))
    .flatMap((page) =>
      placesOf(page)
        .filter((place) => hasRole(role, place.role))
        .flatMap((place) => toPlace(page, place, clusters)),
    )

const orders = ({ title, about, words, run }: PaletteCommand): PaletteEntry =>
  entry({ kind: 'command', title, about, words, go: run })

/** What can be done to the guest on screen. */
function acts(clusters: readonly Cluster[]): PaletteEntry[] {
  const at = matchPath('/c/:cluster/guest/:vmid/:tab?', useLocation.getState().path)
  const cluster = clusters.find(({ key }) => key === at?.cluster)
  const guest = cluster?.guests.get(Number(at?.vmid))
  if (!cluster || !guest) {
    return []
  }
  return getGuestPowerActions(cluster.key, guest).map((offer) =>
    entry({ kind: 'command', title: offer.title, about: cluster.header.name, go: () => void runTool(offer) }),
  )
}

const terminals = ({ key, header, nodes }: Cluster): PaletteEntry[] =>
  [...nodes.values()]
    .filter(({ missing, status }) => !missing && status === 'online')
    .map(({ name }) =>
      entry({
        kind: 'command',
        title: `Terminal on ${name}`,
        about: header.name,
        words: 'ssh shell console',
        go: () => focusOrOpenTerminal(key, `node/${name}`, name),
      }),
    )

/** Of more guests they would make the palette slow; each guest's page has its own. */
const MOST_CONSOLES = 500

const consoles = ({ key, header, guests }: Cluster): PaletteEntry[] =>
  [...(guests.size > MOST_CONSOLES ? [] : guests.values())]
    .filter(({ missing, status }) => !missing && status === 'running')
    .map(({ vmid, name }) =>
      entry({
        kind: 'command',
        title: `Console of ${name}`,
        about: `${vmid} · ${header.name}`,
        words: 'terminal shell serial',
        go: () => focusOrOpenTerminal(key, `console/${vmid}`, name),
      }),
    )

/** Everything there is to go to or to do, for somebody of this role. */
export function buildPaletteEntries(clusters: readonly Cluster[], role: Role | null): readonly PaletteEntry[] {
  return [
    ...clusters.map(overview),
    ...places(clusters, role),
    ...(hasRole(role, 'operator') ? [...acts(clusters), ...clusters.flatMap(terminals)] : []),
    ...getPaletteCommands().map(orders),
    ...clusters.flatMap(targets),
    ...(hasRole(role, 'operator') ? clusters.flatMap(consoles) : []),
  ]
}
