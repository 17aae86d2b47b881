import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { HealthScanReport, Recommendation } from '../../../contract/rest.gen.ts'
import { formatCount, formatTimestamp, formatUsd } from '../../../lib/format.ts'
import { useHasRole, useIsScopedUser } from '../../auth/store.ts'
import { runHealthCheck } from '../api.ts'
import { CollapsedSection } from '../CollapsedSection.tsx'
import { useClusterLabel } from '../useClusterLabel.ts'
import { useProblems } from '../useProblems.ts'
import { groupByKind } from './groupByKind.ts'
import { RecommendationGroup } from './RecommendationGroup.tsx'
import { IgnoredRecommendationRow } from './RecommendationRow.tsx'
import { isRecommendationOf, useRecommendations } from './useRecommendations.ts'

const INITIAL_GROUPS = 6

/** Lists the risks that health checks found. */
export function RecommendationsPanel({ cluster }: { readonly cluster: string }) {
  const isScoped = useIsScopedUser()
  const canManage = useHasRole('operator') && !isScoped
  const recommendations = useRecommendations(cluster)
  const reportVersion = `${cluster} ${recommendations.data?.reports.map(({ at }) => at).join() ?? ''}`
  // The check has finished when the reports differ from those shown at its start.
  const check = useMutation({ mutationFn: (_versionAtStart: string) => runHealthCheck() })
  const runButton = (
    <button
      type="button"
      className="btn btn-small"
      disabled={check.isPending}
      onClick={() => check.mutate(reportVersion)}
    >
      Run health check
    </button>
  )
  return (
    <Panel
      title="Recommendations"
      link={isScoped ? undefined : { label: 'Weekly report', to: '/report' }}
      actions={canManage && runButton}
    >
      <ErrorMessage error={check.error} />
      {check.isSuccess && check.variables === reportVersion && (
        <p role="status">The health check is running…</p>
      )}
      <QueryBoundary subject="recommendations" query={recommendations}>
        {({ items, reports }) => (
          <>
            {reports.length === 0 && <p className="dim">No health check has run yet</p>}
            <Recommendations scope={cluster} items={items} hasRun={reports.length > 0} />
            {reports.map((report) => (
              <Report key={report.cluster} scope={cluster} report={report} />
            ))}
          </>
        )}
      </QueryBoundary>
    </Panel>
  )
}

interface ListProps {
  readonly scope: string
  readonly items: readonly Recommendation[]
  readonly hasRun: boolean
}

function Recommendations({ scope, items, hasRun }: ListProps) {
  const [showAll, setShowAll] = useState(false)
  const problems = useProblems(scope).data?.items ?? []
  const isProblem = (recommendation: Recommendation) =>
    problems.some((problem) => isRecommendationOf(recommendation, problem))
  const groups = groupByKind(
    items.filter((recommendation) => recommendation.state !== 'dismissed' && !isProblem(recommendation)),
  )
  const ignored = items.filter(({ state }) => state === 'dismissed')
  const shown = showAll ? groups : groups.slice(0, INITIAL_GROUPS)
  return (
    <>
      {hasRun && groups.length === 0 && <p className="dim">No recommendations</p>}
      <ul>
        {shown.map(({ kind, recommendations }) => (
          <RecommendationGroup key={kind} scope={scope} recommendations={recommendations} />
        ))}
      </ul>
      {shown.length < groups.length && (
        <button type="button" className="btn btn-small recommendation-more" onClick={() => setShowAll(true)}>
          Show all {groups.length} recommendations
        </button>
      )}
      {ignored.length > 0 && (
        <CollapsedSection title={`Ignored (${ignored.length})`}>
          <ul>
            {ignored.map((recommendation) => (
              <IgnoredRecommendationRow
                key={recommendation.id}
                scope={scope}
                recommendation={recommendation}
              />
            ))}
          </ul>
        </CollapsedSection>
      )}
    </>
  )
}

function Report({ scope, report }: { readonly scope: string; readonly report: HealthScanReport }) {
  const { at, model, costMicros, notChecked } = report
  const title = [
    useClusterLabel(scope, report.cluster),
    `Last health check: ${formatTimestamp(at)}`,
    notChecked.length > 0 && `${formatCount(notChecked.length, 'item')} not checked`,
  ]
  return (
    <CollapsedSection title={title.filter(Boolean).join(' · ')}>
      <p>{report.summary}</p>
      {model !== null && (
        <p className="problem-meta">
          Summarized by {model}
          {costMicros > 0 && ` · ${formatUsd(costMicros)}`}
        </p>
      )}
      {notChecked.map(({ source: label, reason }) => (
        <p key={label} className="problem-meta">
          Cannot check {label}: {reason}
        </p>
      ))}
    </CollapsedSection>
  )
}
