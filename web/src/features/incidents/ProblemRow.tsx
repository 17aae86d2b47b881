import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import type { Evidence } from '../../contract/rest.gen.ts'
import { EvidenceList } from './EvidenceList.tsx'
import { useClusterLabel } from './useClusterLabel.ts'

interface Props {
  /** The page's cluster. Empty for all clusters. */
  readonly scope: string
  readonly cluster: string
  readonly severity: string
  readonly summary: string
  readonly href: string
  readonly meta: ReactNode
  /** Shown between the title and `meta`. */
  readonly lead?: ReactNode
  /** Shown under `meta`. */
  readonly note?: ReactNode
  readonly evidence?: readonly Evidence[]
  /** Shown under the evidence. */
  readonly advice?: ReactNode
  /** The row's buttons. */
  readonly children?: ReactNode
}

/** An incident, alert or finding in a list. */
export function ProblemRow({
  scope,
  cluster,
  severity,
  summary,
  href,
  meta,
  lead,
  note,
  evidence = [],
  advice,
  children,
}: Props) {
  const clusterLabel = useClusterLabel(scope, cluster)
  return (
    <li className="problem">
      <div className="problem-text">
        <p className="problem-title">
          <StatusIcon {...statusAppearance(severity)} label={severity} />
          <Link className="link" to={href}>
            {summary}
          </Link>
        </p>
        {lead && <p>{lead}</p>}
        <p className="problem-meta">
          {clusterLabel && `${clusterLabel} · `}
          {meta}
        </p>
        {note && <p className="problem-meta problem-note">{note}</p>}
        {(evidence.length > 0 || advice) && (
          <details>
            <summary>Details</summary>
            {evidence.length > 0 && <EvidenceList items={evidence} />}
            {advice}
          </details>
        )}
      </div>
      {children && <div className="inline">{children}</div>}
    </li>
  )
}
