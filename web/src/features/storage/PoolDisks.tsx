import { HardDrive } from 'lucide-react'
import { formatCount } from '../../lib/format.ts'
import type { PoolDevice, StoragePool } from './api.ts'
import { getZfsHealth } from './zfsHealth.ts'
import './storage.css'

const MAX_DRAWN_DISKS = 12

/** For example "2 × mirror" or "1 disk". ZFS names a group after its kind and number, such as `raidz2-0`. */
export function describeLayout({ groups }: StoragePool): string {
  const data = groups.filter(({ role }) => role === 'data')
  const disks = data.flatMap(({ devices }) => devices).length
  const kinds = new Set(data.map(({ name }) => /^(mirror|raidz\d|draid\d)/.exec(name ?? '')?.[0]))
  const [kind] = kinds
  if (disks === 0) {
    return 'disks unknown'
  }
  if (kinds.size > 1 || kind === undefined) {
    return formatCount(disks, 'disk')
  }
  return `${data.length > 1 ? `${data.length} × ` : ''}${kind === 'mirror' ? kind : kind.toUpperCase()}`
}

function getTone({ state, readErrors, writeErrors, checksumErrors }: PoolDevice) {
  const { tone } = getZfsHealth(state)
  return tone === 'ok' && readErrors + writeErrors + checksumErrors > 0 ? 'warn' : tone
}

/** One symbol for each disk of a pool, in the color of its state. */
export function PoolDisks({ pool }: { readonly pool: StoragePool }) {
  const devices = pool.groups.flatMap((group) => group.devices)
  const faulty = devices.filter((device) => ['warn', 'bad'].includes(getTone(device)))
  const drawn =
    devices.length > MAX_DRAWN_DISKS
      ? [...new Set([...faulty, ...devices])].slice(0, MAX_DRAWN_DISKS)
      : devices
  if (devices.length === 0) {
    return null
  }
  const label = `${formatCount(devices.length, 'disk')}${faulty.length > 0 ? `, ${faulty.length} with errors` : ''}`
  return (
    <span className="storage-disks" role="img" aria-label={label} title={`${label}. ${pool.summary}`}>
      {drawn.map((device) => (
        <HardDrive key={device.name} size={16} data-tone={getTone(device)} />
      ))}
      {drawn.length < devices.length && `+${devices.length - drawn.length}`}
    </span>
  )
}
