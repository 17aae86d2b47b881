import { queryOptions } from '@tanstack/react-query'
import type { VolumePage } from '../../contract/rest.gen.ts'
import { api } from '../../lib/request.ts'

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
