import { queryOptions } from '@tanstack/react-query'
import type { VolumePage } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import { callReadOnlyTool } from '../actions/readApi.ts'

const CONTENT_TIMEOUT_MS = 60_000
const OUTLOOK_REFETCH_INTERVAL_MS = 60_000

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
  readonly vmid?: number | null
  /** The volume ID, or the name of the snapshot. */
  readonly name?: string | null
  readonly at?: string | null
  readonly createdByJarvis: boolean
}

export interface StorageUsage {
  readonly items: readonly StorageUse[]
  readonly notShown: number
  readonly advice: readonly string[]
  readonly notes: readonly string[]
}

export const storageUsageQuery = (cluster: string, storage: string, node: string | null) =>
  queryOptions({
    queryKey: ['storageContent', cluster, storage, node, 'usage'],
    queryFn: () =>
      callReadOnlyTool<StorageUsage>('get_storage_usage', { cluster, storage, node: node ?? undefined }),
  })
