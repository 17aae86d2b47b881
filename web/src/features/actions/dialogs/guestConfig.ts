import type { GuestConfigView } from '../../../contract/rest.gen.ts'
import { compareText } from '../../../lib/compareText.ts'
import { formatBytes } from '../../../lib/format.ts'

export type Settings = Readonly<Record<string, string | undefined>>

export interface Device {
  /** The configuration key, such as `scsi0` or `net0`. */
  readonly key: string
  readonly properties: Settings
}

/** The source of an empty CD drive. */
export const NO_MEDIA = 'none'

export const OS_TYPES: Readonly<Record<string, string>> = {
  l26: 'Linux (2.6 kernel or later)',
  l24: 'Linux (2.4 kernel)',
  win11: 'Windows 11 / 2022 / 2025',
  win10: 'Windows 10 / 2016 / 2019',
  win8: 'Windows 8 / 2012',
  win7: 'Windows 7 / 2008 R2',
  wvista: 'Windows Vista',
  w2k8: 'Windows Server 2008',
  w2k3: 'Windows Server 2003',
  wxp: 'Windows XP',
  w2k: 'Windows 2000',
  solaris: 'Solaris',
  other: 'Other',
}

export const SCSI_CONTROLLERS: Readonly<Record<string, string>> = {
  'virtio-scsi-single': 'VirtIO SCSI single',
  'virtio-scsi-pci': 'VirtIO SCSI',
  lsi: 'LSI 53C895A',
  lsi53c810: 'LSI 53C810',
  megasas: 'MegaRAID SAS 8708EM2',
  pvscsi: 'VMware PVSCSI',
}

export const isOn = (value: string | undefined): boolean => /^(1|on|yes|true)$/i.test(value ?? '')

export const toSettings = ({ entries }: GuestConfigView): Settings =>
  Object.fromEntries(entries.map(({ key, value }) => [key, value]))

/** Parses Proxmox's `value,key=value` format. The value without a key is stored under `defaultKey`. */
export function parseProperties(text: string | undefined, defaultKey = 'volume'): Settings {
  const parts = text ? text.split(',') : []
  return Object.fromEntries(
    parts.map((part) => {
      const separator = part.indexOf('=')
      return separator < 0 ? [defaultKey, part] : [part.slice(0, separator), part.slice(separator + 1)]
    }),
  )
}

export const findDevices = (settings: Settings, keyPattern: RegExp): readonly Device[] =>
  Object.keys(settings)
    .filter((key) => keyPattern.test(key))
    .sort((a, b) => Number(b === 'rootfs') - Number(a === 'rootfs') || compareText(a, b))
    .map((key) => ({ key, properties: parseProperties(settings[key]) }))

export const isBindMount = (device: Device) =>
  device.key.startsWith('mp') && getSource(device).startsWith('/')

/** The disks that can be resized: no CD drives, EFI disks or bind mounts. */
export const getDisks = (settings: Settings): readonly Device[] =>
  findDevices(settings, /^(rootfs|(ide|sata|scsi|virtio|mp)\d+)$/).filter(
    ({ properties }) =>
      properties.media !== 'cdrom' &&
      properties.size &&
      !(properties.file ?? properties.volume)?.startsWith('/'),
  )

export const getNetworkInterfaces = (settings: Settings): readonly Device[] =>
  findDevices(settings, /^net\d+$/)

export const hasCloudInit = (settings: Settings): boolean =>
  findDevices(settings, /^(ide|sata|scsi)\d+$/).some(isCloudInit)

/** A drive's volume ID or path. */
export const getSource = ({ properties }: Device): string => properties.file ?? properties.volume ?? ''

export const isCloudInit = (device: Device): boolean => /vm-\d+-cloudinit/.test(getSource(device))

export const getCdDrives = (settings: Settings): readonly Device[] =>
  findDevices(settings, /^(ide|sata|scsi)\d+$/).filter(
    (device) => device.properties.media === 'cdrom' && !isCloudInit(device),
  )

/** A few words that tell a device from the guest's others. */
export function describeDevice(device: Device): string {
  const { media, size, mp, bridge, tag, mapping, host, path } = device.properties
  const source = getSource(device)
  if (device.key.startsWith('net')) {
    return [bridge, tag && `VLAN ${tag}`].filter(Boolean).join(', ')
  }
  if (media === 'cdrom') {
    return source === NO_MEDIA ? 'No media' : source.slice(source.lastIndexOf('/') + 1)
  }
  const location =
    size && !source.startsWith('/')
      ? `${formatBytes(parseDiskSize(size))} on ${source.split(':')[0]}`
      : source
  return mapping ?? host ?? path ?? [location, mp].filter(Boolean).join(', ')
}

/** Converts a disk size such as `32G` to bytes. */
export function parseDiskSize(size: string | undefined): number | null {
  const [, amount, unit] = /^(\d+(?:\.\d+)?)([KMGT])?$/.exec(size ?? '') ?? []
  if (amount === undefined) {
    return null
  }
  return Number(amount) * 1_024 ** (unit ? 'KMGT'.indexOf(unit) + 1 : 0)
}
