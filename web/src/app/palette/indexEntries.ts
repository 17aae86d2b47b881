import type { GuestView } from '../../contract/hubs.gen.ts'
import type { SearchResultView } from '../../contract/rest.gen.ts'
import { type ActionDialog, openActionDialog } from '../../features/actions/dialogStore.ts'
import { formatToolName } from '../../features/actions/formatTool.ts'
import type {
  EditLocation,
  GuestDialog,
  NodeDialog,
  ProvisioningDialog,
} from '../../features/actions/store.ts'
import { getToolGuestType } from '../../features/actions/toolGuestType.ts'
import type { Cluster } from '../../features/clusters/clusterState.ts'
import { tokenizeQuery } from '../../lib/fuzzy.ts'
import { createLogsEntry } from './logsEntry.ts'
import { createEntry, type PaletteEntry } from './paletteEntry.ts'

const GUEST_DIALOGS: Readonly<Record<string, GuestDialog['kind']>> = {
  add_space: 'addSpace',
  add_to_ha: 'addToHa',
  backup_guest: 'backup',
  clone_guest: 'clone',
  create_replication_job: 'replicate',
  create_snapshot: 'snapshot',
  migrate_guest: 'migrate',
  resize_disk: 'resize',
  rollback_snapshot: 'rollback',
  update_guest: 'edit',
}

const EDIT_LOCATIONS: Readonly<Record<string, EditLocation>> = {
  add_device: { section: 'Devices', device: 'new' },
  add_disk: { section: 'Disks', device: 'new' },
  attach_disk: { section: 'Disks', device: 'unused0' },
  detach_disk: { section: 'Disks', action: 'Detach' },
  eject_iso: { section: 'CD drive' },
  insert_iso: { section: 'CD drive' },
  move_disk: { section: 'Disks', action: 'Move' },
  remove_device: { section: 'Devices' },
  set_container_features: { section: 'Features' },
  set_firmware: { section: 'Firmware' },
  update_disk: { section: 'Disks', action: 'Options' },
}

const NODE_DIALOGS: Readonly<Record<string, NodeDialog['kind']>> = {
  check_upgrade_readiness: 'upgradeReadiness',
  evacuate_node: 'evacuate',
  maintain_node: 'maintenance',
}

const CLUSTER_DIALOGS: Readonly<Record<string, ProvisioningDialog['kind'] | 'restore' | 'drill'>> = {
  create_container: 'createContainer',
  create_vm: 'createVm',
  download_image: 'download',
  download_template: 'download',
  restore_backup: 'restore',
  test_restore: 'drill',
  upload_iso: 'uploadIso',
}

/** The tools that need an ID open the page that lists their objects, each with its button. */
const LIST_PAGES: Readonly<Record<string, string>> = {
  acknowledge_incident: '/problems',
  silence_alert: '/problems',
  cancel_reminder: '/automation/requests',
  cancel_standing_request: '/automation/requests',
  delete_schedule: '/automation',
  pause_schedule: '/automation',
  resume_schedule: '/automation',
}

/** Results far behind the best one are noise. */
const MIN_SHARE_OF_BEST_SCORE = 0.7

/** A query for the server's index, and the resources that it names. */
export interface IndexQuery {
  /** Has placeholders instead of names, as the index's examples do. */
  readonly text: string
  readonly cluster: string | undefined
  readonly guest?: GuestView | undefined
  readonly node?: string | undefined
}

function readNames(words: readonly string[], { key, guests, nodes }: Cluster): IndexQuery {
  let guest: GuestView | undefined
  let node: string | undefined
  const replaced = words.map((word) => {
    const namedGuest =
      guests.get(Number(word)) ?? [...guests.values()].find(({ name }) => name.toLowerCase() === word)
    if (namedGuest && !guest) {
      guest = namedGuest
      return '{guest}'
    }
    const namedNode = [...nodes.keys()].find((name) => name.toLowerCase() === word)
    node ??= namedNode
    return namedNode ? '{node}' : word
  })
  return { text: replaced.join(' '), cluster: key, guest, node }
}

/** Reads the names of the first cluster that the query refers to. A name alone is not searched: the palette finds it. */
export function createIndexQuery(query: string, clusters: readonly Cluster[]): IndexQuery {
  const words = tokenizeQuery(query)
  const named = clusters.map((cluster) => readNames(words, cluster)).find(({ guest, node }) => guest ?? node)
  if (named) {
    return words.length > 1 ? named : { ...named, text: '' }
  }
  return { text: words.join(' '), cluster: clusters[0]?.key }
}

function findDialog(tool: string, { cluster, guest, node }: IndexQuery): ActionDialog | undefined {
  if (cluster === undefined) {
    return undefined
  }
  const guestKind = GUEST_DIALOGS[tool]
  if (guestKind && guest) {
    return { kind: guestKind, cluster, vmid: guest.vmid }
  }
  const location = EDIT_LOCATIONS[tool]
  if (location && guest) {
    return { kind: 'edit', cluster, vmid: guest.vmid, location }
  }
  const nodeKind = NODE_DIALOGS[tool]
  if (nodeKind && node) {
    return { kind: nodeKind, cluster, node }
  }
  const clusterKind = CLUSTER_DIALOGS[tool]
  return clusterKind && { kind: clusterKind, cluster, vmid: guest?.vmid, node }
}

/** A tool without a dialog of its own opens its generated form, which is filled in but not submitted. */
function createToolEntry({ id, summary, link }: SearchResultView, query: IndexQuery): PaletteEntry {
  const { cluster, guest, node } = query
  if (id === 'get_journal' && cluster && node) {
    return createLogsEntry(cluster, node, '')
  }
  const dialog = findDialog(id, query)
  const target = guest ? `${guest.name} (${guest.vmid})` : node
  const values = new URLSearchParams({
    ...(target && cluster && { cluster }),
    ...(guest && { guest: String(guest.vmid) }),
    ...(node && { node }),
  }).toString()
  const path = LIST_PAGES[id] ?? `${link}${values && `?${values}`}`
  return createEntry({
    kind: 'command',
    title: `${formatToolName(id)}…`,
    // Only a dialog is known to apply to the named target.
    detail: dialog && target ? target : summary,
    action: dialog ? () => openActionDialog(dialog) : path,
  })
}

/** The tools for VMs do not apply to a container, and the other way round. */
const fitsGuest = ({ id }: SearchResultView, guest: GuestView | undefined) =>
  !guest || (getToolGuestType(id) ?? guest.type) === guest.type

/** Turns the server's results into entries, except for those that the palette has found by itself. */
export function createIndexEntries(
  results: readonly SearchResultView[],
  query: IndexQuery,
  found: readonly PaletteEntry[],
): PaletteEntry[] {
  const titles = new Set(found.map(({ title }) => title))
  const minScore = (results[0]?.score ?? 0) * MIN_SHARE_OF_BEST_SCORE
  return results
    .filter((result) => result.score >= minScore && fitsGuest(result, query.guest))
    .map((result) => {
      const { kind, title, summary, link } = result
      if (kind === 'tool') {
        return createToolEntry(result, query)
      }
      return createEntry({ kind, title, detail: kind === 'setting' ? summary : '', action: link ?? '/' })
    })
    .filter(({ title }) => !titles.has(title))
}
