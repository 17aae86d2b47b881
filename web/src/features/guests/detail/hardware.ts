import type { GuestView } from '../../../contract/hubs.gen.ts'
import type { PendingConfigEntry } from '../../../contract/rest.gen.ts'
import { formatBytes } from '../../../lib/format.ts'
import { OS_TYPES, SCSI_CONTROLLERS } from '../../actions/dialogs/guestConfig.ts'

export interface HardwareRow {
  /** The Proxmox configuration key. */
  readonly key: string
  readonly entry: PendingConfigEntry
  readonly section: 'hardware' | 'options'
  readonly label: string
  /** Null if the setting is not set. */
  readonly value: string | null
  /** What applies while the setting is not set. */
  readonly unsetText: string
  /** The change that takes effect at the next start. */
  readonly pending: string | null
}

type Formatter = (value: string) => string
type Setting = readonly [keys: RegExp, label: string, format?: Formatter]

const MIB = 2 ** 20
const SIZE_UNITS = 'KMGT'
const MAC_ADDRESS = /^([0-9a-f]{2}:){5}[0-9a-f]{2}$/i

/** Splits a Proxmox property string, such as `local:vm-100-disk-0,size=32G`. The unnamed value gets `defaultKey`. */
function parseProperties(text: string, defaultKey: string): Map<string, string> {
  return new Map(
    text.split(',').map((part) => {
      const separator = part.indexOf('=')
      return separator < 0 ? [defaultKey, part] : [part.slice(0, separator), part.slice(separator + 1)]
    }),
  )
}

function take(properties: Map<string, string>, key: string): string | undefined {
  const value = properties.get(key)
  properties.delete(key)
  return value
}

/** Joins the readable parts and appends the remaining properties, so nothing is hidden. */
const joinParts = (parts: readonly (string | undefined)[], remaining: Map<string, string>): string =>
  [...parts, ...[...remaining].map(([key, value]) => `${key}=${value}`)].filter(Boolean).join(', ')

const formatMebibytes: Formatter = (value) => (/^\d+$/.test(value) ? formatBytes(Number(value) * MIB) : value)

const formatMemory: Formatter = (value) => formatMebibytes(value.replace(/^current=/, ''))

const formatBalloon: Formatter = (value) => (value === '0' ? 'Ballooning disabled' : formatMebibytes(value))

const formatFlag: Formatter = (value) =>
  value
    .replace(/^(enabled=)?1\b/, 'Yes')
    .replace(/^(enabled=)?0\b/, 'No')
    .replaceAll(',', ', ')

const formatList: Formatter = (value) =>
  value
    .replace(/^order=/, '')
    .replaceAll(';', ', ')
    .trim() || 'None'

const formatDevice: Formatter = (value) =>
  value.replace(/mapping=([^,]+)/, '$1 (resource mapping)').replaceAll(',', ', ')

function formatStartup(value: string): string {
  const properties = parseProperties(value, 'order')
  const [order, up, down] = ['order', 'up', 'down'].map((key) => take(properties, key))
  return joinParts(
    [order ?? 'Any', up && `startup delay ${up} s`, down && `shutdown timeout ${down} s`],
    properties,
  )
}

function formatSize(size: string): string {
  const match = /^(\d+(?:\.\d+)?)([KMGT])?$/.exec(size)
  if (!match) {
    return size
  }
  const exponent = match[2] ? SIZE_UNITS.indexOf(match[2]) + 1 : 0
  return formatBytes(Number(match[1]) * 1024 ** exponent)
}

function formatVolume(value: string): string {
  const properties = parseProperties(value, 'volume')
  const volume = take(properties, 'volume') ?? take(properties, 'file') ?? ''
  const size = take(properties, 'size')
  if (take(properties, 'media') === 'cdrom') {
    return joinParts([volume === 'none' ? 'No media' : volume], properties)
  }
  const [, storage, name] = /^([^/:]+):(.+)$/.exec(volume) ?? []
  const location = storage ? `${storage} (${name})` : volume
  const mountPoint = take(properties, 'mp')
  return joinParts(
    [size ? `${formatSize(size)} on ${location}` : location, mountPoint && `mounted at ${mountPoint}`],
    properties,
  )
}

function formatNetworkDevice(value: string): string {
  const properties = parseProperties(value, 'model')
  const bridge = take(properties, 'bridge')
  const vlan = take(properties, 'tag')
  const ip = take(properties, 'ip')
  const gateway = take(properties, 'gw')
  // A VM's device is written as `model=MAC`, a container's as `hwaddr=MAC`.
  const [macKey = '', mac] = [...properties].find(([, each]) => MAC_ADDRESS.test(each)) ?? []
  properties.delete(macKey)
  const model = macKey === 'hwaddr' || macKey === 'macaddr' ? undefined : macKey
  return joinParts(
    [
      take(properties, 'name') ?? take(properties, 'model') ?? model,
      bridge && `bridge ${bridge}`,
      vlan && `VLAN ${vlan}`,
      ip === 'dhcp' ? 'DHCP' : ip,
      gateway && `gateway ${gateway}`,
      mac && `MAC ${mac}`,
    ],
    properties,
  )
}

const HARDWARE: readonly Setting[] = [
  [/^memory$/, 'Memory', formatMemory],
  [/^balloon$/, 'Minimum memory', formatBalloon],
  [/^swap$/, 'Swap', formatMebibytes],
  [/^cores$/, 'CPU cores'],
  [/^sockets$/, 'CPU sockets'],
  [/^vcpus$/, 'Active vCPUs'],
  [/^cpu$/, 'CPU type'],
  [/^cpulimit$/, 'CPU limit'],
  [/^cpuunits$/, 'CPU units'],
  [/^numa$/, 'NUMA', formatFlag],
  [/^rootfs$/, 'Root disk', formatVolume],
  [/^(scsi|virtio|sata|ide)\d+$/, 'Hard disk', formatVolume],
  [/^mp\d+$/, 'Mount point', formatVolume],
  [/^efidisk\d+$/, 'EFI disk', formatVolume],
  [/^tpmstate\d+$/, 'TPM state', formatVolume],
  [/^unused\d+$/, 'Unused disk', formatVolume],
  [/^net\d+$/, 'Network device', formatNetworkDevice],
  [/^hostpci\d+$/, 'PCI device', formatDevice],
  [/^usb\d+$/, 'USB device', formatDevice],
  [/^dev\d+$/, 'Device passthrough'],
  [/^serial\d+$/, 'Serial port'],
  [/^scsihw$/, 'SCSI controller', (type) => SCSI_CONTROLLERS[type] ?? type],
  [/^vga$/, 'Display'],
  [/^bios$/, 'Firmware', (type) => (type === 'ovmf' ? 'UEFI (OVMF)' : 'BIOS (SeaBIOS)')],
  [/^machine$/, 'Machine type'],
]

const OPTIONS: readonly Setting[] = [
  [/^name$/, 'Name'],
  [/^hostname$/, 'Hostname'],
  [/^onboot$/, 'Start at boot', formatFlag],
  [/^startup$/, 'Start order', formatStartup],
  [/^boot$/, 'Boot order', formatList],
  [/^ostype$/, 'OS type', (type) => OS_TYPES[type] ?? type],
  [/^arch$/, 'Architecture'],
  [/^agent$/, 'QEMU guest agent', formatFlag],
  [/^kvm$/, 'KVM', formatFlag],
  [/^unprivileged$/, 'Unprivileged', formatFlag],
  [/^features$/, 'Features', (value) => value.replaceAll('=1', '').replaceAll(',', ', ')],
  [/^protection$/, 'Protection', formatFlag],
  [/^template$/, 'Template', formatFlag],
  [/^tags$/, 'Tags', formatList],
  [/^nameserver$/, 'DNS server'],
  [/^searchdomain$/, 'DNS domain'],
  [/^ciuser$/, 'Cloud-init user'],
  [/^ipconfig\d+$/, 'Cloud-init IP'],
]

const SETTINGS = [...HARDWARE, ...OPTIONS]

/** Bookkeeping keys, which only the raw configuration shows. */
const INTERNAL_KEYS = new Set(['description', 'digest', 'meta', 'parent', 'smbios1', 'vmgenid'])

/** The settings that have a row even if they are not set, so that they can be edited, and what applies then. */
const UNSET_TEXTS = {
  vm: {
    cpu: 'Default (kvm64)',
    bios: 'Default (SeaBIOS)',
    tpmstate0: 'None',
    boot: 'Default',
    agent: 'No',
    onboot: 'No',
    startup: 'Any',
  },
  container: { features: 'None', onboot: 'No', startup: 'Any' },
}

const ALL_UNSET_TEXTS: Readonly<Record<string, string>> = { ...UNSET_TEXTS.vm, ...UNSET_TEXTS.container }

export const withUnsetSettings = (
  entries: readonly PendingConfigEntry[],
  type: GuestView['type'],
): readonly PendingConfigEntry[] => [
  ...entries,
  ...Object.keys(UNSET_TEXTS[type])
    .filter((key) => !entries.some((entry) => entry.key === key))
    .map((key) => ({ key, value: null, pending: null, pendingDelete: false })),
]

export const isPending = (entry: PendingConfigEntry): boolean => entry.pending !== null || entry.pendingDelete

function getLabel({ key, value, pending }: PendingConfigEntry, setting: Setting | undefined): string {
  if (!setting) {
    return key
  }
  const text = value ?? pending ?? ''
  let label = setting[1]
  if (text.includes('media=cdrom')) {
    label = /vm-\d+-cloudinit/.test(text) ? 'Cloud-init drive' : 'CD/DVD drive'
  }
  return /\d$/.test(key) ? `${label} (${key})` : label
}

function describePending(
  { value, pending, pendingDelete }: PendingConfigEntry,
  format: Formatter,
): string | null {
  if (pendingDelete) {
    return 'Will be removed'
  }
  if (pending === null) {
    return null
  }
  // Rounding can hide a small change, such as 8192 to 8200 MiB.
  return value !== null && format(value) === format(pending) ? pending : format(pending)
}

/** Converts a guest's configuration to labelled rows, in display order. Unknown keys are listed last, unchanged. */
export function toHardwareRows(entries: readonly PendingConfigEntry[]): readonly HardwareRow[] {
  return entries
    .filter((entry) => !INTERNAL_KEYS.has(entry.key) || isPending(entry))
    .map((entry) => {
      const index = SETTINGS.findIndex(([keys]) => keys.test(entry.key))
      return { entry, position: index < 0 ? SETTINGS.length : index }
    })
    .sort((left, right) => left.position - right.position)
    .map(({ entry, position }) => {
      const setting = SETTINGS[position]
      const format = setting?.[2] ?? String
      return {
        key: entry.key,
        entry,
        section: position < HARDWARE.length ? 'hardware' : 'options',
        label: getLabel(entry, setting),
        value: entry.value === null ? null : format(entry.value),
        unsetText: ALL_UNSET_TEXTS[entry.key] ?? 'Not set',
        pending: describePending(entry, format),
      }
    })
}
