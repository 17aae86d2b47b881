import type { DeliveryState, DeliveryView } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { StatusIcon } from '../../../components/StatusIcon.tsx'

interface Props {
  readonly rows: readonly DeliveryView[]
  readonly onReload: () => void
}

const faces = {
  waiting: { shape: 'ring', tone: 'warn', label: 'waits' },
  sending: { shape: 'ring', tone: 'info', label: 'is being sent' },
  sent: { shape: 'disc', tone: 'good', label: 'sent' },
  failed: { shape: 'cross', tone: 'bad', label: 'given up' },
  dropped: { shape: 'square', tone: 'off', label: 'not sent' },
} as const satisfies Record<DeliveryState, unknown>

/** The last messages, and what became of each. */
export const DeliveryLog = ({ rows, onReload }: Props) => (
  <>
    {rows.length === 0 && <p className="row-about">Nothing yet. Tests do not stand here.</p>}
    <ul className="rows" aria-label="Messages">
      {rows.map((row) => (
        <li key={row.id}>
          <div className="row-main">
            <b>
              <StatusIcon
                shape={faces[row.state].shape}
                tone={faces[row.state].tone}
                label={faces[row.state].label}
              />{' '}
              {row.path ? <a href={row.path}>{row.title}</a> : row.title}
            </b>
            <span className="row-about">
              {formatTimestamp(row.at)} · {row.channel ?? 'a channel that is gone'}
              {row.attempts > 1 && ` · ${row.attempts} attempts`}
              {row.dueAt && ` · next ${formatTimestamp(row.dueAt)}`}
            </span>
            {row.said && <span className="row-about">{row.said}</span>}
          </div>
        </li>
      ))}
    </ul>
    <div className="form-buttons">
      <button type="button" className="btn" onClick={onReload}>
        Look again
      </button>
    </div>
  </>
)
