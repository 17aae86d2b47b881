import type { Evidence } from '../../contract/rest.gen.ts'
import { capitalize, formatTimestamp } from '../../lib/format.ts'
import './problems.css'

const describeLimit = (limit: string, kind: Evidence['kind']) =>
  kind === 'state' || kind === 'mismatch' ? `expected: ${limit}` : `threshold: ${limit}`

/** The measurements behind a problem or recommendation. */
export const EvidenceList = ({ items }: { readonly items: readonly Evidence[] }) => (
  <dl className="evidence">
    {items.map(({ what: label, seen: value, limit, at, kind }) => (
      <div key={`${label} ${at} ${value}`}>
        <dt>{capitalize(label)}</dt>
        <dd>
          {value}
          {limit !== null && kind !== 'failure' && (
            <span className="dim"> ({describeLimit(limit, kind)})</span>
          )}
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
