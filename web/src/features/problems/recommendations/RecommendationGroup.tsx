import { useState } from 'react'
import { Advice } from '../../actions/fixes/Advice.tsx'
import { countAffected, type KindGroup } from './groupByKind.ts'
import { RecommendationRow } from './RecommendationRow.tsx'

const PAGE_SIZE = 10

/** One line per kind, which expands to the reason, the fix and the affected resources. */
export function RecommendationGroup({
  scope,
  recommendations,
}: { readonly scope: string } & Pick<KindGroup, 'recommendations'>) {
  const [{ title, summary, impact, fix, cluster, target }] = recommendations
  const count = countAffected(recommendations)
  const [isOpen, setOpen] = useState(false)
  const [limit, setLimit] = useState(PAGE_SIZE)
  return (
    <li className="recommendation">
      <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary className="recommendation-title">
          <b>{title ?? summary}</b>
          {count > 1 && <span className="dim"> ({count.toLocaleString('en')})</span>}{' '}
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
              {recommendations.slice(0, limit).map((recommendation) => (
                <RecommendationRow key={recommendation.id} scope={scope} recommendation={recommendation} />
              ))}
            </ul>
            {recommendations.length > limit && (
              <button type="button" className="btn" onClick={() => setLimit(limit * PAGE_SIZE)}>
                Show {Math.min(recommendations.length, limit * PAGE_SIZE) - limit} more
              </button>
            )}
          </div>
        )}
      </details>
    </li>
  )
}
