import type { GuestView, NodeView, StorageView } from '../../contract/hubs.gen.ts'
import { compareText } from '../../lib/compareText.ts'
import { safeRatio } from '../../lib/format.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { getMemoryFraction } from '../clusters/resources/nodeMemory.ts'
import type { ClusterStatus } from '../clusters/useClusterStatuses.ts'

export interface Row<T> {
  readonly cluster: ClusterStatus
  readonly item: T
}

export const CONSUMER_METRICS = ['CPU', 'Memory', 'Network'] as const
export type ConsumerMetric = (typeof CONSUMER_METRICS)[number]

function listRows<T>(clusters: readonly ClusterStatus[], select: (state: Cluster) => Iterable<T>): Row<T>[] {
  return clusters.flatMap((cluster) =>
    cluster.state ? Array.from(select(cluster.state), (item) => ({ cluster, item })) : [],
  )
}

/** A resource's status. Without current data it is unknown, so an unreachable cluster never looks healthy. */
export function getStatus({ cluster, item }: Row<NodeView | StorageView>): string {
  if (cluster.live !== 'live') {
    return 'unknown'
  }
  return item.missing ? 'missing' : item.status
}

const STATUS_ORDER: Readonly<Record<string, number>> = { offline: 0, unavailable: 0, missing: 1, unknown: 2 }

const compareStatus = <T extends NodeView | StorageView>(a: Row<T>, b: Row<T>): number =>
  (STATUS_ORDER[getStatus(a)] ?? 3) - (STATUS_ORDER[getStatus(b)] ?? 3)

const getNodeLoad = (node: NodeView): number => Math.max(node.cpu ?? 0, getMemoryFraction(node) ?? 0)

/** Nodes with a problem come first. If not all nodes fit, the busiest are kept. */
export function rankNodes(clusters: readonly ClusterStatus[], limit: number): Row<NodeView>[] {
  return listRows(clusters, ({ nodes }) => nodes.values())
    .sort((a, b) => compareStatus(a, b) || getNodeLoad(b.item) - getNodeLoad(a.item))
    .slice(0, limit)
    .sort(
      (a, b) =>
        compareStatus(a, b) ||
        compareText(a.cluster.key, b.cluster.key) ||
        compareText(a.item.name, b.item.name),
    )
}

const getStorageUsage = ({ item }: Row<StorageView>): number => safeRatio(item.used, item.total) ?? -1

/** Storage with a problem comes first, then the fullest. The storage of an offline node comes last. */
export function rankStorages(clusters: readonly ClusterStatus[], limit: number): Row<StorageView>[] {
  const isOnOfflineNode = ({ cluster, item }: Row<StorageView>) =>
    Number(!item.shared && cluster.state?.nodes.get(item.node ?? '')?.status === 'offline')
  return listRows(clusters, ({ storages }) => storages.values())
    .sort(
      (a, b) =>
        isOnOfflineNode(a) - isOnOfflineNode(b) ||
        compareStatus(a, b) ||
        getStorageUsage(b) - getStorageUsage(a),
    )
    .slice(0, limit)
}

export function getConsumption(guest: GuestView, metric: ConsumerMetric): number | null {
  switch (metric) {
    case 'CPU':
      return guest.cpu
    case 'Memory':
      return guest.memory
    case 'Network':
      return guest.netIn === null && guest.netOut === null ? null : (guest.netIn ?? 0) + (guest.netOut ?? 0)
  }
}

/** The running guests with the highest value of a metric. */
export function rankGuests(
  clusters: readonly ClusterStatus[],
  metric: ConsumerMetric,
  limit: number,
): Row<GuestView>[] {
  return listRows(clusters, ({ guests }) => guests.values())
    .filter(({ item }) => item.status === 'running' && !item.missing && getConsumption(item, metric) !== null)
    .sort((a, b) => (getConsumption(b.item, metric) ?? 0) - (getConsumption(a.item, metric) ?? 0))
    .slice(0, limit)
}
