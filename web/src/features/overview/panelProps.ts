import type { ClusterStatus } from '../clusters/useClusterStatuses.ts'

export interface PanelProps {
  /** The cluster's key, or empty for all clusters. */
  readonly scope: string
  readonly clusters: readonly ClusterStatus[]
}

/** One node without a cluster needs no node names and nothing about clusters. */
export const isSingleNode = (clusters: readonly ClusterStatus[]): boolean =>
  clusters.length === 1 && clusters[0]?.state?.nodes.size === 1
