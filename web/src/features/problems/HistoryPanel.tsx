import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Panel } from '../../components/layout/Panel.tsx'
import type { ProblemHistory } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { useHasRole } from '../auth/store.ts'
import { getIncident } from './api.ts'
import { PROBLEMS_KEY } from './useProblems.ts'

export function HistoryPanel({ problem: { cluster, incidentId }, events }: ProblemHistory) {
  const isAdmin = useHasRole('admin')
  if (events.length === 0) {
    return null
  }
  return (
    <Panel title="History">
      <ol className="problem-history">
        {events.map(({ at, summary, actor }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the steps have no ID and no state
          <li key={index}>
            <time dateTime={at} title={at}>
              {formatTimestamp(at)}
            </time>
            <span>
              {summary}
              {actor !== null && <span className="dim"> · {actor}</span>}
            </span>
          </li>
        ))}
      </ol>
      {isAdmin && incidentId !== null && <AuditLinks cluster={cluster} incidentId={incidentId} />}
    </Panel>
  )
}

function AuditLinks({
  cluster,
  incidentId,
}: {
  readonly cluster: string | null
  readonly incidentId: string
}) {
  const { data } = useQuery({
    queryKey: [PROBLEMS_KEY, cluster, 'incident', incidentId],
    queryFn: () => getIncident(incidentId),
  })
  const audited = data?.incident.attempts.flatMap(({ auditId, at }) =>
    auditId === null ? [] : [{ auditId, at }],
  )
  if (!audited?.length) {
    return null
  }
  return (
    <p className="inline problem-meta">
      Audit log:
      {audited.map(({ auditId, at }) => (
        <Link key={auditId} className="link" to={buildPath('audit', auditId)}>
          Fix attempt ({formatTimestamp(at)})
        </Link>
      ))}
    </p>
  )
}
