import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { Problem } from '../../contract/rest.gen.ts'
import { formatDuration, formatTimestamp } from '../../lib/format.ts'
import { getProblems } from './api.ts'
import { problemPath } from './problemDisplay.ts'
import { useClusterLabel } from './useClusterLabel.ts'
import { PROBLEMS_KEY } from './useProblems.ts'

const PAGE_SIZE = 30

export function ResolvedProblems({ scope }: { readonly scope: string }) {
  const [limit, setLimit] = useState(PAGE_SIZE)
  const resolved = useQuery({
    queryKey: [PROBLEMS_KEY, scope, 'resolved'],
    queryFn: () => getProblems({ cluster: scope, state: 'resolved' }),
  })
  return (
    <QueryBoundary subject="resolved problems" query={resolved} lines={2}>
      {({ items, error }) => (
        <>
          {error !== null && <p className="text-warn">{error}</p>}
          {items.length === 0 && error === null && <p className="dim">No resolved problems</p>}
          <ul>
            {items.slice(0, limit).map((problem) => (
              <ResolvedRow key={problem.id} scope={scope} problem={problem} />
            ))}
          </ul>
          {items.length > limit && (
            <button type="button" className="btn" onClick={() => setLimit(limit + PAGE_SIZE)}>
              Show older problems
            </button>
          )}
        </>
      )}
    </QueryBoundary>
  )
}

function ResolvedRow({ scope, problem }: { readonly scope: string; readonly problem: Problem }) {
  const { title, since, resolvedAt, closedReason, fix } = problem
  const details = [
    useClusterLabel(scope, problem.cluster),
    since && formatTimestamp(since),
    since &&
      resolvedAt &&
      `${closedReason ? 'Closed' : 'Resolved'} after ${formatDuration((Date.parse(resolvedAt) - Date.parse(since)) / 1_000)}`,
    closedReason,
    fix.state === 'applied' && fix.action !== null && `Fix: ${fix.action}`,
  ]
  return (
    <li className="problem">
      <Link className="link" to={problemPath(problem, scope)}>
        {title}
      </Link>
      <span className="problem-meta">{details.filter(Boolean).join(' · ')}</span>
    </li>
  )
}
