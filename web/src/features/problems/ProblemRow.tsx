import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import type { Problem } from '../../contract/rest.gen.ts'
import { ElapsedTime } from './ElapsedTime.tsx'
import { FixButtons } from './FixButtons.tsx'
import { ProblemFacts } from './ProblemFacts.tsx'
import { problemPath } from './problemDisplay.ts'
import { useClusterLabel } from './useClusterLabel.ts'

const MAX_OFFERS = 2

interface Props {
  /** The page's cluster. Empty for all clusters. */
  readonly scope: string
  readonly problem: Problem
  /** The target whose page shows the row. */
  readonly currentTarget?: string | undefined
  /** False while the cluster's data is not current. */
  readonly canFix?: boolean
  /** Further buttons. */
  readonly children?: ReactNode
}

/** An open problem in a list, with its affected resources, cause and fix. */
export function ProblemRow({ scope, problem, currentTarget, canFix = true, children }: Props) {
  const { level, title, since } = problem
  const clusterLabel = useClusterLabel(scope, problem.cluster)
  return (
    <li className="problem-row" data-level={level}>
      <p className="problem-heading">
        <span className="problem-title">
          <StatusIcon {...statusAppearance(level)} label={level} />
          <Link className="link" to={problemPath(problem, scope)}>
            {title}
          </Link>
        </span>{' '}
        <span className="problem-meta">
          {clusterLabel}
          {clusterLabel !== null && since !== null && ' · '}
          {since !== null && (
            <>
              open for <ElapsedTime since={since} />
            </>
          )}
        </span>
      </p>
      <ProblemFacts problem={problem} currentTarget={currentTarget} />
      <div className="inline problem-buttons">
        {canFix && <FixButtons problem={problem} maxOffers={MAX_OFFERS} />}
        {children}
      </div>
    </li>
  )
}
