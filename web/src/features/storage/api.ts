import { queryOptions } from '@tanstack/react-query'
import type { StorageOutlookList, VolumePage } from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

const CONTENT_TIMEOUT_MS = 60_000
const OUTLOOK_REFETCH_INTERVAL_MS = 60_000

export const getStorageContent = (
  cluster: string,
  storage: string,
  node: string | null,
): Promise<VolumePage> =>
  request(buildPath('api', 'clusters', cluster, 'storages', storage, 'content'), {
    query: { node },
    timeoutMs: CONTENT_TIMEOUT_MS,
  })

/** `statusKey` changes with the status of any node or storage, which triggers a refetch. */
export const storageOutlookQuery = (cluster: string, statusKey: string) =>
  queryOptions({
    queryKey: ['storageOutlook', cluster, statusKey],
    queryFn: () => request<StorageOutlookList>(buildPath('api', 'clusters', cluster, 'storages')),
    refetchInterval: OUTLOOK_REFETCH_INTERVAL_MS,
  })
