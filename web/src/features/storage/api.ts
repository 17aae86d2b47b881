import { queryOptions } from '@tanstack/react-query'
import type { VolumePage } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import { limitConcurrency } from '../../lib/async/limitConcurrency.ts'
import { callReadOnlyTool } from '../actions/readApi.ts'

const CONTENT_TIMEOUT_MS = 60_000
const OUTLOOK_REFETCH_INTERVAL_MS = 60_000
const SCAN_REFETCH_INTERVAL_MS = 10_000

/** The layout reads many storages, and must leave the browser connections for other requests. */
const inTurn = limitConcurrency(3)

export const getStorageContent = (
  cluster: string,
  storage: string,
  node: string | null,
): Promise<VolumePage> =>
  api.get('/api/clusters/{key}/storages/{storage}/content', {
    path: { key: cluster, storage },
    query: { node },
    timeoutMs: CONTENT_TIMEOUT_MS,
  })

/** `statusKey` changes with the status of any node or storage, which triggers a refetch. */
export const storageOutlookQuery = (cluster: string, statusKey: string) =>
  queryOptions({
    queryKey: ['storageOutlook', cluster, statusKey],
    queryFn: () => api.get('/api/clusters/{key}/storages', { path: { key: cluster } }),
    refetchInterval: OUTLOOK_REFETCH_INTERVAL_MS,
  })

// Tool results are not part of the OpenAPI document, and they can omit null properties.

export interface StorageUse {
  readonly kind: 'disk' | 'unusedDisk' | 'orphanedDisk' | 'snapshot' | 'backups' | 'installMedia' | 'other'
  readonly description: string
  readonly sizeBytes?: number | null
  /** The configured size of a disk that takes less. */
  readonly configuredBytes?: number | null
  readonly vmid?: number | null
  /** The volume ID, or the name of the snapshot. */
  readonly name?: string | null
  readonly at?: string | null
  readonly createdByJarvis: boolean
}

export interface StorageUsage {
  readonly writtenBytes?: number | null
  readonly reservedBytes?: number | null
  readonly snapshotBytes?: number | null
  readonly promisedBytes?: number | null
  readonly items: readonly StorageUse[]
  readonly notShown: number
  readonly advice: readonly string[]
  readonly notes: readonly string[]
}

export const storageUsageQuery = (cluster: string, storage: string, node: string | null) =>
  queryOptions({
    queryKey: ['storageContent', cluster, storage, node, 'usage'],
    queryFn: ({ signal }) =>
      inTurn(
        () =>
          callReadOnlyTool<StorageUsage>('get_storage_usage', { cluster, storage, node: node ?? undefined }),
        signal,
      ),
  })

export interface RepairStep {
  readonly text: string
  readonly command?: string | null
}

export interface PoolDevice {
  readonly name: string
  /** The physical disk, unless it is gone or could not be identified. */
  readonly disk?: string | null
  readonly model?: string | null
  readonly serial?: string | null
  readonly state?: string | null
  readonly readErrors: number
  readonly writeErrors: number
  readonly checksumErrors: number
}

export interface PoolGroup {
  /** Such as `mirror-0`. A single disk has no name. */
  readonly name?: string | null
  readonly role: 'data' | 'metadata' | 'log' | 'cache' | 'spare'
  readonly devices: readonly PoolDevice[]
}

export interface PoolScan {
  readonly isResilver: boolean
  readonly isRunning: boolean
  readonly text: string
  readonly percent?: number | null
  readonly timeLeft?: string | null
}

export interface StoragePool {
  readonly name: string
  readonly summary: string
  readonly health?: string | null
  readonly dataPercent?: number | null
  readonly metadataPercent?: number | null
  readonly scan?: PoolScan | null
  readonly groups: readonly PoolGroup[]
  readonly steps?: readonly RepairStep[]
}

export const storagePoolQuery = (cluster: string, storage: string, node: string | null) =>
  queryOptions({
    queryKey: ['storagePool', cluster, storage, node],
    queryFn: ({ signal }) =>
      inTurn(
        () =>
          callReadOnlyTool<StoragePool>('get_storage_pool', { cluster, storage, node: node ?? undefined }),
        signal,
      ),
    refetchInterval: ({ state }) => (state.data?.scan?.isRunning ? SCAN_REFETCH_INTERVAL_MS : false),
  })
