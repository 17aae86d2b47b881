import type { Evidence } from '../../contract/rest.gen.ts'
import { capitalize, formatTimestamp } from '../../lib/format.ts'
import './problems.css'

const describeLimit = (expected: string, kind: Evidence['kind']) =>
  kind === 'state' || kind === 'mismatch' ? `expected: ${expected}` : `threshold: ${expected}`

/** The measurements behind a problem or recommendation. */
export const EvidenceList = ({ items }: { readonly items: readonly Evidence[] }) => (
  <dl className="evidence">
    {items.map(({ label, value, expected, at, kind }) => (
      <div key={`${label} ${at} ${value}`}>
        <dt>{capitalize(label)}</dt>
        <dd>
          {value}
          {expected !== null && kind !== 'failure' && (
            <span className="dim"> ({describeLimit(expected, kind)})</span>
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
