import { isDeviceCluster } from '../../lib/routing/paths.ts'
import { useClusterStore } from '../clusters/store.ts'

/** The cluster's name if the page's `scope` covers several clusters, otherwise null. */
export const useClusterLabel = (scope: string, cluster: string | null): string | null =>
  useClusterStore(({ clusters }) =>
    scope === '' && cluster !== null && !isDeviceCluster(cluster) && Object.keys(clusters).length > 1
      ? (clusters[cluster]?.header.name ?? cluster)
      : null,
  )
