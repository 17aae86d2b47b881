import { useState } from 'react'
import { Advice } from '../../actions/fixes/Advice.tsx'
import type { Recommendation } from './groupByKind.ts'
import { RecommendationRow } from './RecommendationRow.tsx'

const PAGE_SIZE = 10

/** One line per kind, which expands to the reason, the fix and the affected resources. */
export function RecommendationGroup({
  scope,
  findings,
}: { readonly scope: string } & Pick<Recommendation, 'findings'>) {
  const [{ title, summary, impact, fix, cluster, target }] = findings
  const [isOpen, setOpen] = useState(false)
  const [limit, setLimit] = useState(PAGE_SIZE)
  return (
    <li className="recommendation">
      <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary className="recommendation-title">
          <b>{title ?? summary}</b>
          {findings.length > 1 && <span className="dim"> ({findings.length.toLocaleString('en')})</span>}{' '}
          <span className="recommendation-impact">{impact}</span>
        </summary>
        {isOpen && (
          <div className="recommendation-body">
            {fix !== null && (
              <p>
                <b>Fix:</b> <Advice cluster={cluster} target={target} text={fix} />
              </p>
            )}
            <ul>
              {findings.slice(0, limit).map((finding) => (
                <RecommendationRow key={finding.id} scope={scope} finding={finding} />
              ))}
            </ul>
            {findings.length > limit && (
              <button type="button" className="btn" onClick={() => setLimit(limit * PAGE_SIZE)}>
                Show {Math.min(findings.length, limit * PAGE_SIZE) - limit} more
              </button>
            )}
          </div>
        )}
      </details>
    </li>
  )
}
