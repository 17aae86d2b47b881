import { acknowledgeItem, silenceItem } from './api.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { useHasRole } from '../auth/store.ts'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'

interface Props {
  readonly what: 'alerts' | 'incidents'
  readonly id: string
  readonly name: string
  readonly acknowledgedBy: string | null
  readonly silencedUntil: string | null
  readonly onDone: () => void
}

const HOURS = [1, 8, 24] as const

/** Who looks after an alert or incident, and for how long nobody is told of it. */
export function AlertControls({ what, id, name, acknowledgedBy, silencedUntil, onDone }: Props) {
  const may = useHasRole('operator')
  const { busy, refusal, run } = useOrder()
  const quiet = useClockStore(({ now }) => silencedUntil !== null && Date.parse(silencedUntil) > now)
  const send = (work: () => Promise<unknown>) =>
    run(async () => {
      await work()
      onDone()
    })
  return (
    <div className="handling">
      {acknowledgedBy && <span className="dim">{acknowledgedBy} looks after it.</span>}
      {quiet && silencedUntil && <span className="dim">Silent until {formatTimestamp(silencedUntil)}.</span>}
      {may && acknowledgedBy === null && (
        <button
          type="button"
          className="btn"
          disabled={busy}
          aria-label={`I look after it: ${name}`}
          onClick={() => void send(() => acknowledgeItem(what, id))}
        >
          I look after it
        </button>
      )}
      {may && quiet && (
        <button
          type="button"
          className="btn"
          disabled={busy}
          aria-label={`End the silence of ${name}`}
          onClick={() => void send(() => silenceItem(what, id, null))}
        >
          End the silence
        </button>
      )}
      {may && !quiet && (
        <select
          className="field handling-quiet"
          aria-label={`Silence ${name}`}
          disabled={busy}
          value=""
          onChange={(event) => void send(() => silenceItem(what, id, Number(event.target.value) * 60))}
        >
          <option value="">Silence…</option>
          {HOURS.map((hours) => (
            <option key={hours} value={hours}>
              for {hours} h
            </option>
          ))}
        </select>
      )}
      <ErrorMessage error={refusal} />
    </div>
  )
}
