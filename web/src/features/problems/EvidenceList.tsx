import type { Evidence } from '../../contract/rest.gen.ts'
import { capitalize, formatTimestamp } from '../../lib/format.ts'
import './problems.css'

/** A limit is a numeric threshold or an expected state. */
const describeLimit = (limit: string) => (/\d/.test(limit) ? `threshold: ${limit}` : `expected: ${limit}`)

/** The measurements behind a problem or recommendation. */
export const EvidenceList = ({ items }: { readonly items: readonly Evidence[] }) => (
  <dl className="evidence">
    {items.map(({ what: label, seen: value, limit, at }) => (
      <div key={`${label} ${at} ${value}`}>
        <dt>{capitalize(label)}</dt>
        <dd>
          {value}
          {limit !== null && limit !== 'OK' && <span className="dim"> ({describeLimit(limit)})</span>}
          {at !== null && (
            <time className="dim" dateTime={at}>
              {' · '}
              {formatTimestamp(at)}
            </time>
          )}
        </dd>
      </div>
    ))}
  </dl>
)
