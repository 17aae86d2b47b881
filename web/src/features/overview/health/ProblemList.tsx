import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { statusAppearance } from '../../../components/statusAppearance.ts'
import { formatCount } from '../../../lib/format.ts'
import { scopedPath } from '../../../lib/paths.ts'
import type { ClusterStatus } from '../../clusters/useClusterStatuses.ts'
import { useOnEvent } from '../../events/useOnEvent.ts'
import { getIncidents } from '../../incidents/api.ts'
import { FixButtons } from './FixButtons.tsx'
import { buildProblemRows, type ProblemRow } from './problemRows.ts'

const REFETCH_INTERVAL_MS = 30_000
const INCIDENT_EVENTS = ['incident.']

/** A cluster's problems, worst first, each with its fixes. */
export function ProblemList({ cluster, limit }: { readonly cluster: ClusterStatus; readonly limit: number }) {
  const { key, state, live, health } = cluster
  const [expanded, setExpanded] = useState(false)
  const hasIncidents = health.findings.some(({ incidentId }) => incidentId !== null)
  const incidents = useQuery({
    queryKey: ['overviewIncidents', key],
    queryFn: () => getIncidents(key, 'open'),
    enabled: hasIncidents,
    staleTime: 0,
    refetchInterval: REFETCH_INTERVAL_MS,
  })
  useOnEvent(key, INCIDENT_EVENTS, () => {
    if (hasIncidents) {
      void incidents.refetch({ cancelRefetch: !incidents.isPending })
    }
  })

  const rows = buildProblemRows(health.findings, incidents.data?.items ?? [], state)
  if (rows.length === 0) {
    return null
  }
  const hiddenCount = rows.length - limit + health.unlistedCount
  return (
    <>
      <ul className="overview-list" aria-label={`Problems in ${cluster.name}`}>
        {(expanded ? rows : rows.slice(0, limit)).map((row) => (
          <Problem key={`${row.finding.href} ${row.finding.title}`} row={row} canFix={live === 'live'} />
        ))}
      </ul>
      {hasIncidents && incidents.isError && (
        <p className="overview-notice text-warn">Cannot load the suggested fixes.</p>
      )}
      {rows.length > limit && (
        <div className="inline">
          <button type="button" className="btn btn-small" onClick={() => setExpanded(!expanded)}>
            {expanded ? 'Show fewer' : `Show ${hiddenCount.toLocaleString('en')} more`}
          </button>
          {expanded && health.unlistedCount > 0 && (
            <Link className="link" to={scopedPath(key, 'incidents')}>
              {formatCount(health.unlistedCount, 'more problem')}
            </Link>
          )}
        </div>
      )}
    </>
  )
}

function Problem({ row, canFix }: { readonly row: ProblemRow; readonly canFix: boolean }) {
  const { finding, incident, logUrl } = row
  const { level, title, text, href } = finding
  const url = logUrl ?? href
  const repeatsTitle = text.replace(/\.$/, '').toLowerCase() === title.toLowerCase()
  return (
    <li className="health-problem" data-level={level}>
      <StatusIcon {...statusAppearance(level)} label={level} />
      <div className="health-problem-text">
        {url === null ? (
          title
        ) : (
          <Link className="link" to={url} href={url}>
            {title}
          </Link>
        )}
        {!repeatsTitle && <p className="overview-detail">{text}</p>}
      </div>
      <div className="inline health-fixes">
        {incident && canFix && <FixButtons incident={incident} />}
        {logUrl !== null && href !== null && (
          <Link className="btn btn-bare" to={href}>
            View incident
          </Link>
        )}
      </div>
    </li>
  )
}
