import { formatCount } from '../../lib/format.ts'
import type { Cluster } from './clusterState.ts'
import { countGuests } from './countGuests.ts'

/** Formats "3 nodes, 26 guests". Resources that the token cannot see are not reported as zero. */
export function formatResourceCounts({ header: { access }, nodes, guests }: Cluster): string {
  return [
    access?.canSeeNodes === false ? 'nodes not visible' : formatCount(nodes.size, 'node'),
    access?.canSeeGuests === false
      ? 'guests not visible'
      : formatCount(countGuests(guests.values()).total, 'guest'),
  ].join(', ')
}
