import type { GuestView } from '../../../contract/hubs.gen.ts'
import type { PendingConfigEntry } from '../../../contract/rest.gen.ts'
import {
  getSource,
  isBindMount,
  isCloudInit,
  NO_MEDIA,
  parseProperties,
} from '../../actions/dialogs/guestConfig.ts'
import { formatGuest } from '../../actions/resourceActions.ts'
import type { EditLocation, EditSection, ResourceAction } from '../../actions/store.ts'
import { isPending } from './hardware.ts'

/** The tool is the one whose privileges the user needs. */
type Editor = readonly [keys: RegExp, section: EditSection, tool: string]

const EDITORS: readonly Editor[] = [
  [/^(memory|balloon|swap|cores|sockets|name|hostname|tags|onboot|startup)$/, 'General', 'update_guest'],
  [/^(cpu|scsihw|agent|kvm)$/, 'System', 'update_guest'],
  [/^boot$/, 'Boot order', 'update_guest'],
  [/^(bios|tpmstate0)$/, 'Firmware', 'set_firmware'],
  [/^features$/, 'Features', 'set_container_features'],
  [/^net\d+$/, 'Network', 'set_network_interface'],
]

const DRIVE = /^(rootfs|(scsi|virtio|sata|ide|mp|efidisk|tpmstate|unused)\d+)$/

function createActions(cluster: string, guest: GuestView) {
  const target = { guest: guest.vmid, cluster }
  return {
    /** Opens the Edit dialog, which is the only editor. */
    open: (label: string, tool: string, location: EditLocation): ResourceAction => ({
      label,
      title: `Edit ${formatGuest(guest)}`,
      tool,
      args: target,
      danger: false,
      dialog: { kind: 'edit', cluster, vmid: guest.vmid, location },
    }),
    deleteDisk: (disk: string): ResourceAction => ({
      label: 'Delete',
      title: `Delete ${disk} of ${formatGuest(guest)}`,
      confirmLabel: 'Delete disk',
      tool: 'delete_unused_disk',
      args: { ...target, disk },
      danger: true,
    }),
    eject: (device: string): ResourceAction => ({
      label: 'Eject',
      title: `Eject the ISO from ${formatGuest(guest)}`,
      confirmLabel: 'Eject ISO',
      tool: 'eject_iso',
      args: { ...target, device },
      danger: false,
    }),
  }
}

/** Reverts one pending change, or all of them. */
export const getRevertAction = (cluster: string, guest: GuestView, key?: string): ResourceAction => ({
  label: key ? 'Revert' : 'Revert all',
  title: `Revert the pending ${key ? 'change' : 'changes'} of ${formatGuest(guest)}`,
  confirmLabel: key ? 'Revert change' : 'Revert changes',
  tool: 'revert_pending_changes',
  args: { guest: guest.vmid, settings: key ? [key] : undefined, cluster },
  danger: false,
})

export function getAddActions(cluster: string, guest: GuestView): readonly ResourceAction[] {
  const add = (label: string, tool: string, section: EditSection) =>
    createActions(cluster, guest).open(label, tool, { section, device: 'new' })
  const network = add('Network interface…', 'set_network_interface', 'Network')
  return guest.type === 'vm'
    ? [
        add('Disk…', 'add_disk', 'Disks'),
        add('CD/DVD drive…', 'insert_iso', 'CD drive'),
        network,
        add('USB or PCI device…', 'add_device', 'Devices'),
        add('EFI disk or TPM…', 'set_firmware', 'Firmware'),
      ]
    : [
        add('Mount point…', 'add_disk', 'Disks'),
        network,
        add('Bind mount or device…', 'add_device', 'Devices'),
      ]
}

function getDriveActions(
  cluster: string,
  guest: GuestView,
  key: string,
  value: string,
): readonly ResourceAction[] {
  const { open, eject, deleteDisk } = createActions(cluster, guest)
  const drive = { key, properties: parseProperties(value) }
  const source = getSource(drive)
  if (isCloudInit(drive)) {
    return []
  }
  if (drive.properties.media === 'cdrom') {
    const location = { section: 'CD drive', device: key } as const
    return source === NO_MEDIA
      ? [open('Insert', 'insert_iso', location)]
      : [eject(key), open('Change', 'insert_iso', location)]
  }
  const disk = (label: string, tool: string, action = label) =>
    open(label, tool, { section: 'Disks', device: key, action })
  if (key.startsWith('unused')) {
    return [disk('Attach', 'attach_disk'), deleteDisk(key)]
  }
  if (isBindMount(drive)) {
    return [
      disk('Edit', 'update_disk', 'Options'),
      open('Remove', 'remove_device', { section: 'Devices', device: key }),
    ]
  }
  const isFirmwareDisk = /^(efidisk|tpmstate)/.test(key)
  return [
    ...(isFirmwareDisk ? [] : [disk('Edit', 'update_disk', 'Options')]),
    ...(source.startsWith('/') ? [] : [disk('Move', 'move_disk')]),
    ...(key === 'rootfs' ? [] : [disk('Detach', 'detach_disk')]),
  ]
}

function getEditActions(
  cluster: string,
  guest: GuestView,
  { key, value, pending }: PendingConfigEntry,
): readonly ResourceAction[] {
  const { open } = createActions(cluster, guest)
  const text = pending ?? value
  if (DRIVE.test(key) && text !== null) {
    return getDriveActions(cluster, guest, key, text)
  }
  if (/^(usb|hostpci|dev)\d+$/.test(key)) {
    return [open('Remove', 'remove_device', { section: 'Devices', device: key })]
  }
  if (key === 'ostype' && guest.type === 'vm') {
    return [open('Edit', 'update_guest', { section: 'System' })]
  }
  return EDITORS.filter(([keys]) => keys.test(key)).map(([, section, tool]) =>
    open('Edit', tool, { section, device: key }),
  )
}

/** The buttons of one row of the Hardware tab. */
export const getRowActions = (
  cluster: string,
  guest: GuestView,
  entry: PendingConfigEntry,
): readonly ResourceAction[] => [
  ...(isPending(entry) ? [getRevertAction(cluster, guest, entry.key)] : []),
  ...(entry.pendingDelete ? [] : getEditActions(cluster, guest, entry)),
]
