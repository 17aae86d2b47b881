import { useMutation } from '@tanstack/react-query'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { Panel } from '../../components/Panel.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import type { HealthScanReport } from '../../contract/rest.gen.ts'
import { formatTimestamp, formatUsd } from '../../lib/format.ts'
import { useLiveQuery } from '../activity/events/useLiveQuery.ts'
import { useHasRole } from '../auth/store.ts'
import { getFindings, runHealthCheck } from './api.ts'
import { FindingRow } from './FindingRow.tsx'
import { useClusterLabel } from './useClusterLabel.ts'

/** Lists the risks that health checks found. */
export function FindingList({ cluster }: { readonly cluster: string }) {
  const isOperator = useHasRole('operator')
  const findings = useLiveQuery({
    queryKey: ['findings', cluster],
    queryFn: () => getFindings(cluster),
    cluster,
    refreshOn: ['finding.', 'round.'],
  })
  const reportVersion = `${cluster} ${findings.data?.reports.map(({ at }) => at).join() ?? ''}`
  // The check has finished when the reports differ from those shown at its start.
  const check = useMutation({ mutationFn: (_versionAtStart: string) => runHealthCheck() })
  const runButton = (
    <button
      type="button"
      className="btn btn-small"
      disabled={check.isPending}
      onClick={() => check.mutate(reportVersion)}
    >
      Run check
    </button>
  )
  return (
    <Panel title="Health check findings" actions={isOperator && runButton}>
      <ErrorMessage error={check.error} />
      {check.isSuccess && check.variables === reportVersion && (
        <p role="status">The health check is running…</p>
      )}
      <QueryBoundary subject="findings" query={findings}>
        {({ items, reports }) => (
          <>
            {reports.length === 0 && <p className="dim">No health check has run yet</p>}
            {reports.map((report) => (
              <Report key={report.cluster} scope={cluster} report={report} />
            ))}
            <ul>
              {items
                .filter(({ state }) => state !== 'dismissed')
                .map((finding) => (
                  <FindingRow key={finding.id} scope={cluster} finding={finding} />
                ))}
            </ul>
          </>
        )}
      </QueryBoundary>
    </Panel>
  )
}

function Report({ scope, report }: { readonly scope: string; readonly report: HealthScanReport }) {
  const { at, model, costMicros } = report
  const details = [
    useClusterLabel(scope, report.cluster),
    `Last check: ${formatTimestamp(at)}`,
    model !== null && `Summarized by ${model}`,
    model !== null && costMicros > 0 && formatUsd(costMicros),
  ]
  return (
    <div>
      <p>{report.words}</p>
      <p className="problem-meta">{details.filter(Boolean).join(' · ')}</p>
    </div>
  )
}
