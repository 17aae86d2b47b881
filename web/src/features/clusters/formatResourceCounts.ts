import { formatCount } from '../../lib/format.ts'
import type { Cluster } from './clusterState.ts'
import { countGuests } from './countGuests.ts'

export const formatGuestTotal = (guests: number, templates: number): string =>
  `${formatCount(guests, 'guest')}${templates > 0 ? ` and ${formatCount(templates, 'template')}` : ''}`

/** Formats "3 nodes, 26 guests". Resources that the token cannot see are not reported as zero. */
export function formatResourceCounts({ header: { access }, nodes, guests }: Cluster): string {
  const { total, templates } = countGuests(guests.values())
  return [
    access?.canSeeNodes === false ? 'nodes not visible' : formatCount(nodes.size, 'node'),
    access?.canSeeGuests === false ? 'guests not visible' : formatGuestTotal(total, templates),
  ].join(', ')
}
