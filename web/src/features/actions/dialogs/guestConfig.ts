import type { GuestConfig } from '../../../contract/rest.gen.ts'

export type Settings = Readonly<Record<string, string | undefined>>

export interface Device {
  /** The configuration key, such as `scsi0` or `net0`. */
  readonly key: string
  readonly properties: Settings
}

export const toSettings = ({ entries }: GuestConfig): Settings =>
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

const findDevices = (settings: Settings, keyPattern: RegExp): readonly Device[] =>
  Object.keys(settings)
    .filter((key) => keyPattern.test(key))
    .sort(
      (a, b) =>
        Number(b === 'rootfs') - Number(a === 'rootfs') || a.localeCompare(b, 'en', { numeric: true }),
    )
    .map((key) => ({ key, properties: parseProperties(settings[key]) }))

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
  findDevices(settings, /^(ide|sata|scsi)\d+$/).some(({ properties }) =>
    properties.volume?.includes('cloudinit'),
  )

/** Converts a disk size such as `32G` to bytes. */
export function parseDiskSize(size: string | undefined): number | null {
  const [, amount, unit] = /^(\d+(?:\.\d+)?)([KMGT])?$/.exec(size ?? '') ?? []
  if (amount === undefined) {
    return null
  }
  return Number(amount) * 1_024 ** (unit ? 'KMGT'.indexOf(unit) + 1 : 0)
}
