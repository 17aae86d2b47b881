import { useClockStore } from '../../lib/clockStore.ts'
import { formatDuration, formatTimestamp, secondsSince } from '../../lib/format.ts'

export function ElapsedTime({ since }: { readonly since: string }) {
  const duration = useClockStore(({ now }) => formatDuration(secondsSince(since, now)))
  return (
    <time dateTime={since} title={formatTimestamp(since)}>
      {duration}
    </time>
  )
}
