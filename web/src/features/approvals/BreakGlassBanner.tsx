import type { BreakGlassView } from '../../contract/rest.gen.ts'
import { endBreakGlass } from '../actions/runTool.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { formatTime, formatDuration } from '../../lib/format.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { useGateStore } from './store.ts'
import { useHasRole } from '../auth/store.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'

/** Says to everybody that somebody acts without being asked: who, why and for how much longer. */
export function BreakGlassBanner() {
  const glasses = useGateStore((gate) => gate.breakGlassSessions)
  return glasses.map((glass) => <One key={`${glass.user} ${glass.until}`} glass={glass} />)
}

function One({ glass: { user, reason, until, yours } }: { glass: BreakGlassView }) {
  const left = useClockStore(({ now }) => Math.ceil((Date.parse(until) - now) / 1_000))
  const ends = useHasRole('operator')
  const { busy, refusal, run } = useOrder()
  if (left <= 0) {
    return null
  }
  return (
    <div className="banner" data-tone="bad">
      <StatusIcon shape="triangle" tone="bad" />
      <p>
        <strong>The glass is broken.</strong> {yours ? 'Your own' : `${user}’s`} RED and ORANGE calls are not
        asked about until {formatTime(until)}: “{reason}”{' '}
        {/* Told once with the rest; a second hand must not be read out. */}
        <span className="mono dim" aria-hidden="true">
          {formatDuration(left)} left
        </span>
      </p>
      <ErrorMessage error={refusal} />
      {ends && (
        <button type="button" className="btn" disabled={busy} onClick={() => void run(endBreakGlass)}>
          {busy ? 'Ending…' : 'End now'}
        </button>
      )}
    </div>
  )
}
