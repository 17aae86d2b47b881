import { formatTime, formatDate } from '../lib/format.ts'
import { useClockStore } from '../lib/clockStore.ts'

export function Clock() {
  const seconds = useClockStore((state) => Math.floor(state.now / 1_000))
  const at = seconds * 1_000
  return (
    <time className="clock" dateTime={new Date(at).toISOString()}>
      <span>{formatTime(at)}</span>
      <span className="clock-day">{formatDate(at)}</span>
    </time>
  )
}
