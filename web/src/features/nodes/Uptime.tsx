import { formatDuration, secondsSince } from '../../lib/format.ts'
import { useClockStore } from '../../lib/clockStore.ts'

export function Uptime({ startedAt }: { startedAt: string | null }) {
  const words = useClockStore(({ now }) => formatDuration(secondsSince(startedAt, now - (now % 60_000))))
  return <span title="Uptime">up {words}</span>
}
