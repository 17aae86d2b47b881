import { useClockStore } from '../lib/clockStore.ts'
import { formatDate, formatTime } from '../lib/format.ts'

export function Clock() {
  const seconds = useClockStore((state) => Math.floor(state.now / 1_000))
  const now = seconds * 1_000
  return (
    <time className="clock" dateTime={new Date(now).toISOString()}>
      <span>{formatTime(now)}</span>
      <span className="clock-day">{formatDate(now)}</span>
    </time>
  )
}
