import type { PendingConfigEntry } from '../../../contract/rest.gen.ts'
import { formatBytes } from '../../../lib/format.ts'

export interface HardwareRow {
  /** The Proxmox configuration key. */
  readonly key: string
  readonly section: 'hardware' | 'options'
  readonly label: string
  /** Null while the setting is being added. */
  readonly value: string | null
  /** The change that takes effect at the next start. */
  readonly pending: string | null
}

type Formatter = (value: string) => string
type Setting = readonly [keys: RegExp, label: string, format?: Formatter]

const OS_TYPES: Readonly<Record<string, string>> = {
  l24: 'Linux (2.4 kernel)',
  l26: 'Linux (2.6 kernel or later)',
  win7: 'Windows 7 / 2008 R2',
  win8: 'Windows 8 / 2012',
  win10: 'Windows 10 / 2016 / 2019',
  win11: 'Windows 11 / 2022 / 2025',
}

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

const formatList: Formatter = (value) => value.replace(/^order=/, '').replaceAll(';', ', ')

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
  [/^hostpci\d+$/, 'PCI device'],
  [/^usb\d+$/, 'USB device'],
  [/^dev\d+$/, 'Device passthrough'],
  [/^serial\d+$/, 'Serial port'],
  [/^scsihw$/, 'SCSI controller'],
  [/^vga$/, 'Display'],
  [/^bios$/, 'BIOS'],
  [/^machine$/, 'Machine type'],
]

const OPTIONS: readonly Setting[] = [
  [/^name$/, 'Name'],
  [/^hostname$/, 'Hostname'],
  [/^onboot$/, 'Start at boot', formatFlag],
  [/^startup$/, 'Start and shutdown order'],
  [/^boot$/, 'Boot order', formatList],
  [/^ostype$/, 'OS type', (type) => OS_TYPES[type] ?? type],
  [/^arch$/, 'Architecture'],
  [/^agent$/, 'QEMU guest agent', formatFlag],
  [/^unprivileged$/, 'Unprivileged', formatFlag],
  [/^features$/, 'Features'],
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

export const isPending = (entry: PendingConfigEntry): boolean => entry.pending !== null || entry.pendingDelete

function getLabel({ key, value, pending }: PendingConfigEntry, setting: Setting | undefined): string {
  if (!setting) {
    return key
  }
  const text = value ?? pending ?? ''
  let label = setting[1]
  if (text.includes('media=cdrom')) {
    label = text.includes('cloudinit') ? 'Cloud-init drive' : 'CD/DVD drive'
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
        section: position < HARDWARE.length ? 'hardware' : 'options',
        label: getLabel(entry, setting),
        value: entry.value === null ? null : format(entry.value),
        pending: describePending(entry, format),
      }
    })
}
