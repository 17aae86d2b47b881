import { formatGuest } from '../actions/resourceActions.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import type { StorageUse } from './api.ts'

export interface UsagePart {
  readonly label: string

  /** Of the storage's size. */
  readonly fraction: number
}

const FILE_LABELS: Readonly<Partial<Record<StorageUse['kind'], string>>> = {
  backups: 'Backups',
  installMedia: 'ISOs and templates',
  orphanedDisk: 'Orphaned disks',
  snapshot: 'Snapshots',
}

/** A smaller part would be a sliver with a label. */
export const MIN_SHARE_OF_USED = 0.02

function getLabel({ kind, vmid }: StorageUse, guests: Cluster['guests']): string {
  const guest = guests.get(vmid ?? 0)
  return FILE_LABELS[kind] ?? (guest ? formatGuest(guest) : 'Files')
}

/**
 * The largest users of a storage: guests, and kinds of files. Thin disks and deduplicated backups can be listed with
 * more than the used space, and are then scaled down to it.
 */
export function getUsageParts(
  items: readonly StorageUse[],
  guests: Cluster['guests'],
  { used, total }: { readonly used: number | null; readonly total: number | null },
  max: number,
): readonly UsagePart[] {
  if (!used || !total) {
    return []
  }
  const sizes = new Map<string, number>()
  for (const use of items) {
    const label = getLabel(use, guests)
    sizes.set(label, (sizes.get(label) ?? 0) + (use.sizeBytes ?? 0))
  }
  const listed = [...sizes.values()].reduce((sum, size) => sum + size, 0)
  const whole = Math.max(used, listed)
  return [...sizes]
    .filter(([, size]) => size / whole >= MIN_SHARE_OF_USED)
    .sort(([, a], [, b]) => b - a)
    .slice(0, max)
    .map(([label, size]) => ({ label, fraction: (size / whole) * (used / total) }))
}
