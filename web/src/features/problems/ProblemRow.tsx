import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { Details } from '../../components/layout/Details.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import type { Problem } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { ElapsedTime } from './ElapsedTime.tsx'
import { FixButtons } from './FixButtons.tsx'
import { Cause, ProblemFacts, useIsSilenced } from './ProblemFacts.tsx'
import { FIX_STATE_LABELS, problemPath } from './problemDisplay.ts'
import { getMeasurement } from './problemLead.ts'
import { useClusterLabel } from './useClusterLabel.ts'
import './problem-row.css'

interface Props {
  /** The page's cluster. Empty for all clusters. */
  readonly scope: string
  readonly problem: Problem
  /** The target whose page shows the row. */
  readonly currentTarget?: string | undefined
  /** False while the cluster's data is not current. */
  readonly canFix?: boolean
  /** Further buttons, shown under Details. */
  readonly children?: ReactNode
}

/** An open problem in two lines: what is wrong, then the cause with one button. */
export function ProblemRow({ scope, problem, currentTarget, canFix = true, children }: Props) {
  const { level, title, since, affectedCount } = problem
  const clusterLabel = useClusterLabel(scope, problem.cluster)
  const reach = affectedCount > 1 ? `Affects ${formatCount(affectedCount - 1, 'other resource')}.` : null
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
              for <ElapsedTime since={since} />
            </>
          )}
        </span>{' '}
        <StateBadge problem={problem} />
      </p>
      <p className="problem-cause">
        <Cause problem={problem} fallback={getMeasurement(problem) ?? reach ?? 'The cause is unknown.'} />
      </p>
      <div className="inline problem-buttons">{canFix && <FixButtons problem={problem} only="first" />}</div>
      <Details>
        <ProblemFacts problem={problem} currentTarget={currentTarget} />
        <div className="inline problem-buttons">
          {canFix && <FixButtons problem={problem} only="others" />}
          {children}
        </div>
      </Details>
    </li>
  )
}

function StateBadge({ problem }: { readonly problem: Problem }) {
  const { notChecked, acknowledgedBy, fix } = problem
  const isSilenced = useIsSilenced(problem)
  if (fix.state === 'running' || fix.state === 'verifying') {
    return <Badge tone="info">{FIX_STATE_LABELS[fix.state]}</Badge>
  }
  const label = [
    notChecked && 'Not checked',
    isSilenced && 'Silenced',
    acknowledgedBy !== null && 'Acknowledged',
  ].find(Boolean)
  return label && <Badge>{label}</Badge>
}
