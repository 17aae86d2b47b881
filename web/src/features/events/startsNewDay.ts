import type { EventView } from '../../contract/hubs.gen.ts'
import { formatDate } from '../../lib/format.ts'

/** Whether the event at `index` is the first of its local day in the list. */
export function startsNewDay(events: readonly EventView[], index: number): boolean {
  const previous = events[index - 1]
  const current = events[index]
  return !previous || !current || formatDate(previous.at) !== formatDate(current.at)
}
