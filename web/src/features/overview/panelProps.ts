import type { ClusterStatus } from '../clusters/useClusterStatuses.ts'

export interface PanelProps {
  /** The cluster's key, or empty for all clusters. */
  readonly scope: string
  readonly clusters: readonly ClusterStatus[]
}
