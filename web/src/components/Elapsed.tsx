import { useClockStore } from '../lib/clockStore.ts'
import { formatDuration, secondsSince } from '../lib/format.ts'

/** The time since `since`, to the minute. Renders again only when the text changes. */
export function Elapsed({ since }: { readonly since: string }) {
  return useClockStore(({ now }) => {
    const minutes = Math.floor((secondsSince(since, now) ?? 0) / 60)
    return minutes === 0 ? '< 1m' : formatDuration(minutes * 60)
  })
}
