import { Link } from '@tanstack/react-router'
import type { EarlierIncident } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { problemPath } from '../problemDisplay.ts'

interface Props {
  readonly cluster: string
  readonly incidents: readonly EarlierIncident[]
}

export function EarlierProblems({ cluster, incidents }: Props) {
  return (
    <div className="stack">
      <h3>Similar earlier problems</h3>
      <ul className="stack" aria-label="Similar earlier problems">
        {incidents.map(({ id, summary, openedAt, resolvedAt, cause, fixes }) => (
          <li key={id}>
            <Link className="link" to={problemPath({ cluster, id })}>
              {summary}
            </Link>
            {cause !== null && <p>{cause}</p>}
            <p className="dim">
              {formatTimestamp(openedAt)} · {resolvedAt === null ? 'Still open' : 'Ended'}
              {[...new Set(fixes)].map((fix) => ` · ${fix}`).join('')}
            </p>
          </li>
        ))}
      </ul>
    </div>
  )
}
