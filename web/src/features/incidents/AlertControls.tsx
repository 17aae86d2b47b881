import { useMutation, useQueryClient } from '@tanstack/react-query'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { Menu } from '../../components/Menu.tsx'
import type { Alert } from '../../contract/rest.gen.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { formatCount, formatTimestamp } from '../../lib/format.ts'
import { useHasRole } from '../auth/store.ts'
import { acknowledgeItem, type ProblemCollection, silenceItem } from './api.ts'

interface Props {
  readonly collection: ProblemCollection
  readonly item: Pick<Alert, 'id' | 'name' | 'acknowledgedBy' | 'silencedUntil'>
}

const SILENCE_HOURS = [1, 8, 24]

/** Acknowledges or silences an alert or incident. */
export function AlertControls({ collection, item: { id, name, acknowledgedBy, silencedUntil } }: Props) {
  const isOperator = useHasRole('operator')
  const client = useQueryClient()
  const isSilenced = useClockStore(({ now }) => silencedUntil !== null && Date.parse(silencedUntil) > now)
  const update = useMutation({
    mutationFn: (send: () => Promise<unknown>) => send(),
    onSuccess: () => client.invalidateQueries({ queryKey: [collection] }),
  })
  const silence = (minutes: number | null) => update.mutate(() => silenceItem(collection, id, minutes))
  return (
    <div className="inline">
      {acknowledgedBy && <span className="dim">Acknowledged by {acknowledgedBy}</span>}
      {isSilenced && silencedUntil && (
        <span className="dim">Silenced until {formatTimestamp(silencedUntil)}</span>
      )}
      {isOperator && acknowledgedBy === null && (
        <button
          type="button"
          className="btn"
          disabled={update.isPending}
          aria-label={`Acknowledge ${name}`}
          onClick={() => update.mutate(() => acknowledgeItem(collection, id))}
        >
          Acknowledge
        </button>
      )}
      {isOperator && isSilenced && (
        <button
          type="button"
          className="btn"
          disabled={update.isPending}
          aria-label={`End silence for ${name}`}
          onClick={() => silence(null)}
        >
          End silence
        </button>
      )}
      {isOperator && !isSilenced && (
        <Menu
          label={`Silence ${name}`}
          trigger="Silence…"
          className="btn"
          items={SILENCE_HOURS.map((hours) => ({
            label: `Silence for ${formatCount(hours, 'hour')}`,
            disabled: update.isPending,
            onSelect: () => silence(hours * 60),
          }))}
        />
      )}
      <ErrorMessage error={update.error} />
    </div>
  )
}
