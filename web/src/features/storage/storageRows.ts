import type { StorageView } from '../../contract/hubs.gen.ts'
import type { StorageOutlook } from '../../contract/rest.gen.ts'
import { compareText } from '../../lib/compareText.ts'
import { safeRatio } from '../../lib/format.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { compareByName, getResourceStatus } from '../clusters/resources/resourceStatus.ts'

export interface StorageRow {
  readonly cluster: string
  readonly clusterName: string
  readonly storage: StorageView
  readonly status: string
  /** Null unless the storage is available. */
  readonly usedFraction: number | null
  readonly outlook: StorageOutlook | undefined
}

const sharedFirst = (a: StorageRow, b: StorageRow) =>
  Number(b.storage.shared) - Number(a.storage.shared) ||
  compareByName(a.storage, b.storage) ||
  compareText(a.storage.id, b.storage.id)

/** With `node`, returns the storages that this node uses, and their status on that node. */
export function buildStorageRows(
  cluster: Cluster,
  outlooks: readonly StorageOutlook[],
  node?: string,
): readonly StorageRow[] {
  const outlookById = new Map(outlooks.map((outlook) => [outlook.id, outlook]))
  const rows: StorageRow[] = []
  for (const storage of cluster.storages.values()) {
    const outlook = outlookById.get(storage.id)
    const onNode = outlook?.nodes.find((entry) => entry.node === node)
    const isSharedWithNode = storage.shared && (onNode !== undefined || !outlook?.nodes.length)
    if (node !== undefined && storage.node !== node && !isSharedWithNode) {
      continue
    }
    const clusterStatus = getResourceStatus(storage)
    const status = clusterStatus === 'available' && onNode ? onNode.status : clusterStatus
    const usedFraction = status === 'available' ? safeRatio(storage.used, storage.total) : null
    rows.push({
      cluster: cluster.key,
      clusterName: cluster.header.name,
      storage,
      status,
      usedFraction,
      outlook,
    })
  }
  return rows.sort(sharedFirst)
}

/** The nodes on which the storage is not available. */
export const getProblemNodes = ({ outlook }: StorageRow) =>
  outlook?.nodes.filter(({ status }) => status !== 'available') ?? []

/** Below this, two new disks of one model can report the same figures. */
const MIN_FRACTION_TO_COMPARE = 0.02

/** Proxmox reads the storages one after another, while the file system is being written to. */
const MAX_FRACTION_DIFFERENCE = 0.001

const isSameFileSystem = (a: StorageRow, b: StorageRow) =>
  a.cluster === b.cluster &&
  a.storage.node === b.storage.node &&
  a.storage.total === b.storage.total &&
  [a, b].every((row) => row.storage.type === 'dir' && (row.usedFraction ?? 0) >= MIN_FRACTION_TO_COMPARE) &&
  Math.abs((a.usedFraction ?? 0) - (b.usedFraction ?? 0)) <= MAX_FRACTION_DIFFERENCE

/** Proxmox reports the whole file system for each directory in it, so matching figures on a node count once. */
export function sumUsage(rows: readonly StorageRow[]): { readonly used: number; readonly total: number } {
  const counted = rows.filter(
    (row, index) =>
      row.usedFraction !== null && !rows.some((other, at) => at < index && isSameFileSystem(row, other)),
  )
  const sum = (field: 'used' | 'total') =>
    counted.reduce((bytes, { storage }) => bytes + (storage[field] ?? 0), 0)
  return { used: sum('used'), total: sum('total') }
}
