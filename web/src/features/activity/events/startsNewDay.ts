import { formatDate } from '../../../lib/format.ts'

/** Whether the event at `index` is the first of its local day in the list. */
export function startsNewDay(events: readonly { readonly at: string }[], index: number): boolean {
  const previous = events[index - 1]
  const current = events[index]
  return !previous || !current || formatDate(previous.at) !== formatDate(current.at)
}
