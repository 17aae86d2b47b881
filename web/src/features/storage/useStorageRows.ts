import { type UseQueryResult, useQueries } from '@tanstack/react-query'
import { useMemo } from 'react'
import type { StorageOutlookList } from '../../contract/rest.gen.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { storageOutlookQuery } from './api.ts'
import { buildStorageRows } from './storageRows.ts'

const getStatusKey = ({ nodes, storages }: Cluster) =>
  [...nodes.values(), ...storages.values()].map(({ status }) => status).join()

const combine = (results: readonly UseQueryResult<StorageOutlookList>[]) => ({
  outlooks: results.map(({ data }) => data?.items ?? []),
  error: results.find(({ error }) => error)?.error ?? null,
})

/** Joins the live storages with their forecast and availability per node. */
export function useStorageRows(clusters: readonly Cluster[], node?: string) {
  const { outlooks, error } = useQueries({
    queries: clusters.map((cluster) => storageOutlookQuery(cluster.key, getStatusKey(cluster))),
    combine,
  })
  const rows = useMemo(
    () => clusters.flatMap((cluster, index) => buildStorageRows(cluster, outlooks[index] ?? [], node)),
    [clusters, outlooks, node],
  )
  return { rows, outlookError: error }
}
