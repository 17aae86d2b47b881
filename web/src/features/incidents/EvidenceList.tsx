import type { Evidence } from '../../contract/rest.gen.ts'
import { formatTime } from '../../lib/format.ts'

/** A limit is a numeric threshold or an expected state. Matches the server's `EvidenceText`. */
const describeLimit = (limit: string) => (/\d/.test(limit) ? `threshold ${limit}` : `expected ${limit}`)

/** The numbers and facts that something was judged by. */
export const EvidenceList = ({ all }: { readonly all: readonly Evidence[] }) => (
  <dl className="reasons">
    {all.map(({ what, seen, limit, at }) => (
      <div key={`${what} ${at} ${seen}`}>
        <dt>{what}</dt>
        <dd>
          {seen}
          {limit !== null && <span className="dim"> ({describeLimit(limit)})</span>}
          {at !== null && <time dateTime={at}> {formatTime(at)}</time>}
        </dd>
      </div>
    ))}
  </dl>
)
