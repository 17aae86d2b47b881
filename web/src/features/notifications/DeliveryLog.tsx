import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Panel } from '../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { DeliveryState, DeliveryView } from '../../contract/rest.gen.ts'
import { formatCount, formatTimestamp } from '../../lib/format.ts'
import { getDeliveries } from './api.ts'

const STATE_ICONS = {
  waiting: { shape: 'ring', tone: 'warn', label: 'Queued' },
  sending: { shape: 'ring', tone: 'info', label: 'Sending' },
  sent: { shape: 'disc', tone: 'good', label: 'Sent' },
  failed: { shape: 'cross', tone: 'bad', label: 'Failed' },
  dropped: { shape: 'square', tone: 'off', label: 'Not sent' },
} as const satisfies Record<DeliveryState, unknown>

export function DeliveryLog() {
  const deliveries = useQuery({ queryKey: ['deliveries'], queryFn: getDeliveries })
  const refreshButton = (
    <button type="button" className="btn btn-small" onClick={() => void deliveries.refetch()}>
      Refresh
    </button>
  )
  return (
    <Panel title="Delivery log" actions={refreshButton}>
      <QueryBoundary subject="the delivery log" query={deliveries}>
        {(items) => (
          <ul className="rows" aria-label="Messages">
            {items.length === 0 && <li className="dim">No messages yet. Test messages are not listed.</li>}
            {items.map((delivery) => (
              <DeliveryRow key={delivery.id} delivery={delivery} />
            ))}
          </ul>
        )}
      </QueryBoundary>
    </Panel>
  )
}

function DeliveryRow({ delivery }: { readonly delivery: DeliveryView }) {
  const { state, path, title, at, channel, attempts, dueAt, response } = delivery
  return (
    <li>
      <div className="row-main">
        <b>
          <StatusIcon {...STATE_ICONS[state]} />{' '}
          {path ? (
            <Link className="link" to={path} href={path}>
              {title}
            </Link>
          ) : (
            title
          )}
        </b>
        <span className="row-description">
          {STATE_ICONS[state].label} · {formatTimestamp(at)} · {channel ?? 'Removed channel'}
          {attempts > 1 && ` · ${formatCount(attempts, 'attempt')}`}
          {dueAt && ` · Next attempt: ${formatTimestamp(dueAt)}`}
        </span>
        {response && <span className="row-description">{response}</span>}
      </div>
    </li>
  )
}
