import type { NodeView } from '../../contract/hubs.gen.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { compareByName, getResourceStatus } from '../clusters/resources/resourceStatus.ts'

export interface NodeRow {
  readonly cluster: string
  readonly clusterName: string
  readonly node: NodeView
  readonly status: string
  /** The node while it is online. Otherwise its metrics are outdated, and this is null. */
  readonly live: NodeView | null
  /** Excludes templates. Null if the API token cannot see guests. */
  readonly guests: { readonly running: number; readonly total: number } | null
}

function countGuestsByNode({ guests }: Cluster) {
  const counts = new Map<string, { running: number; total: number }>()
  for (const guest of guests.values()) {
    if (guest.template || guest.missing) {
      continue
    }
    const count = counts.get(guest.node) ?? { running: 0, total: 0 }
    count.total++
    count.running += guest.status === 'running' ? 1 : 0
    counts.set(guest.node, count)
  }
  return counts
}

export function buildNodeRows(clusters: readonly Cluster[]): readonly NodeRow[] {
  return clusters.flatMap((cluster) => {
    const counts = countGuestsByNode(cluster)
    const guestsHidden = cluster.header.access?.canSeeGuests === false
    return [...cluster.nodes.values()].sort(compareByName).map((node) => {
      const status = getResourceStatus(node)
      return {
        cluster: cluster.key,
        clusterName: cluster.header.name,
        node,
        status,
        live: status === 'online' ? node : null,
        guests: guestsHidden ? null : (counts.get(node.name) ?? { running: 0, total: 0 }),
      }
    })
  })
}
