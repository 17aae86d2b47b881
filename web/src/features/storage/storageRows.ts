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

/** Proxmox reports the whole file system for each directory in it, so equal figures on a node count once. */
export function sumUsage(rows: readonly StorageRow[]): { readonly used: number; readonly total: number } {
  const byFileSystem = new Map<string, StorageView>()
  for (const { cluster, storage, usedFraction } of rows.filter((row) => row.usedFraction !== null)) {
    const isComparable = storage.type === 'dir' && (usedFraction ?? 0) >= MIN_FRACTION_TO_COMPARE
    const key = isComparable ? [storage.node, storage.used, storage.total] : [storage.id]
    byFileSystem.set(JSON.stringify([cluster, ...key]), storage)
  }
  const sum = (field: 'used' | 'total') =>
    [...byFileSystem.values()].reduce((bytes, storage) => bytes + (storage[field] ?? 0), 0)
  return { used: sum('used'), total: sum('total') }
}
