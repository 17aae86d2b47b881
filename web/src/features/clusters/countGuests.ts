import type { GuestView } from '../../contract/hubs.gen.ts'

export interface GuestCounts {
  /** VMs and containers. Templates are not guests. */
  readonly total: number
  readonly running: number
  readonly templates: number
}

export function countGuests(guests: Iterable<GuestView>): GuestCounts {
  const counts = { total: 0, running: 0, templates: 0 }
  for (const guest of guests) {
    if (guest.template) {
      counts.templates++
      continue
    }
    counts.total++
    if (guest.status === 'running' && !guest.missing) {
      counts.running++
    }
  }
  return counts
}
