import type { GuestView } from '../../contract/hubs.gen.ts'
import { openActionDialog } from '../../features/actions/dialogStore.ts'
import { formatGuest, getGuestPowerActions } from '../../features/actions/resourceActions.ts'
import { startAction } from '../../features/actions/runs/startAction.ts'
import { runWithSsh } from '../../features/actions/ssh/availability.ts'
import type { Cluster } from '../../features/clusters/clusterState.ts'
import { hasOtherNodes } from '../../features/clusters/hasOtherNodes.ts'
import { focusOrOpenTerminal } from '../../features/terminal/store.ts'
import { createCommand, createEntry, type PaletteEntry } from './paletteEntry.ts'

const GUEST_DIALOGS = [
  { kind: 'migrate', verb: 'Migrate', keywords: 'move' },
  { kind: 'edit', verb: 'Edit', keywords: 'change memory cpu cores network tags notes' },
  { kind: 'resize', verb: 'Resize disk of', keywords: 'grow' },
  { kind: 'clone', verb: 'Clone', keywords: 'copy' },
  { kind: 'snapshot', verb: 'Take snapshot of', keywords: '' },
  { kind: 'rollback', verb: 'Roll back', keywords: 'rollback snapshot' },
  { kind: 'backup', verb: 'Back up', keywords: 'backup vzdump' },
] as const

const CLUSTER_DIALOGS = [
  { kind: 'createContainer', title: 'Create container…', keywords: 'new add ct lxc guest' },
  { kind: 'createVm', title: 'Create VM…', keywords: 'new add virtual machine qemu guest' },
  { kind: 'download', title: 'Download template or ISO…', keywords: 'image' },
  { kind: 'uploadIso', title: 'Upload ISO…', keywords: 'image installer' },
  { kind: 'restore', title: 'Restore backup…', keywords: 'recover' },
] as const

const CONSOLE_KEYWORDS = 'console terminal shell serial'

const GUEST_COMMAND_WORDS = [
  ...GUEST_DIALOGS.map(({ verb, keywords }) => `${verb} ${keywords}`),
  CONSOLE_KEYWORDS,
]
  .join(' ')
  .toLowerCase()
  .split(/\s+/)

/** Whether a word of the query is at least the first three letters of a guest command. */
export const namesGuestCommand = (word: string): boolean =>
  word.length >= 3 && GUEST_COMMAND_WORDS.some((commandWord) => commandWord.startsWith(word))

/** The dialogs and the text console of a guest. */
export function getGuestCommands(cluster: Cluster, guest: GuestView): PaletteEntry[] {
  if (guest.missing) {
    return []
  }
  const { name, vmid } = guest
  const createGuestCommand = (verb: string, suffix: string, keywords: string, action: () => void) =>
    createEntry({
      kind: 'command',
      title: `${verb} ${formatGuest(guest)}${suffix}`,
      searchTitle: `${verb} ${name}${suffix}`,
      detail: `${guest.node} · ${cluster.header.name}`,
      keywords: `${vmid} ${keywords}`,
      action,
    })
  const commands = GUEST_DIALOGS.filter(({ kind }) => !guest.template || kind === 'clone')
    .filter(({ kind }) => kind !== 'migrate' || hasOtherNodes(cluster))
    .map(({ kind, verb, keywords }) =>
      createGuestCommand(verb, '…', keywords, () => openActionDialog({ kind, cluster: cluster.key, vmid })),
    )
  if (guest.status === 'running') {
    const openConsole = () => focusOrOpenTerminal(cluster.key, `console/${vmid}`, name)
    commands.push(createGuestCommand('Open text console of', '', CONSOLE_KEYWORDS, openConsole))
  }
  return commands
}

/** Power actions run at once, so the palette offers them only for the guest whose page is open. */
export function getPowerCommands(cluster: Cluster, guest: GuestView): PaletteEntry[] {
  return getGuestPowerActions(cluster.key, guest).map((action) =>
    createCommand(action.title, cluster.header.name, 'power', () => void startAction(action)),
  )
}

/** The commands of a cluster and of its online nodes. */
export function getClusterCommands(state: Cluster): PaletteEntry[] {
  const { key: cluster, header, nodes } = state
  const onlineNodes = [...nodes.values()].filter(({ missing, status }) => !missing && status === 'online')
  return [
    ...CLUSTER_DIALOGS.map(({ kind, title, keywords }) =>
      createCommand(title, header.name, keywords, () => openActionDialog({ kind, cluster })),
    ),
    ...onlineNodes.flatMap(({ name: node }) => [
      createCommand(
        `Open terminal on ${node}`,
        header.name,
        'ssh shell console',
        () => void runWithSsh(cluster, node, () => focusOrOpenTerminal(cluster, `node/${node}`, node)),
      ),
      ...(hasOtherNodes(state)
        ? [
            createCommand(`Migrate all guests from ${node}…`, header.name, 'drain evacuate', () =>
              openActionDialog({ kind: 'evacuate', cluster, node }),
            ),
          ]
        : []),
      createCommand(`Update and reboot ${node}…`, header.name, 'maintenance upgrade', () =>
        openActionDialog({ kind: 'maintenance', cluster, node }),
      ),
    ]),
  ]
}
