import { formatCount } from '../../lib/format.ts'
import type { Cluster } from './clusterState.ts'

/** How much of a cluster is seen; what a token may not see is not called none. */
export function formatResourceCounts({ header, nodes, guests }: Cluster): string {
  const hidden = (may: boolean | undefined, what: string) => (may === false ? `${what} not seen` : null)
  return [
    hidden(header.access?.canSeeNodes, 'nodes') ?? formatCount(nodes.size, 'node'),
    hidden(header.access?.canSeeGuests, 'guests') ?? formatCount(guests.size, 'guest'),
  ].join(', ')
}
