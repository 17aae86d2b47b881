import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { Panel } from '../../components/Panel.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import type { Finding, HealthScanReport } from '../../contract/rest.gen.ts'
import { formatTimestamp, formatUsd } from '../../lib/format.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import { useLiveQuery } from '../events/useLiveQuery.ts'
import { getFindings, runHealthCheck } from './api.ts'
import { FindingRow, IgnoredFindingRow } from './FindingRow.tsx'
import { useClusterLabel } from './useClusterLabel.ts'

const INITIAL_ROWS = 20
const INITIAL_ROWS_PER_KIND = 3

/** Limits each kind, so that one problem on many guests does not hide the other problems. */
function selectInitial(findings: readonly Finding[]): Finding[] {
  const counts = new Map<string, number>()
  return findings
    .filter(({ kind }) => {
      const count = (counts.get(kind) ?? 0) + 1
      counts.set(kind, count)
      return count <= INITIAL_ROWS_PER_KIND
    })
    .slice(0, INITIAL_ROWS)
}

/** Lists the risks that health checks found. */
export function FindingList({ cluster }: { readonly cluster: string }) {
  const isScoped = useIsScopedUser()
  const canManage = useHasRole('operator') && !isScoped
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
    <Panel
      title="Health check findings"
      link={isScoped ? undefined : { label: 'Weekly report', to: '/report' }}
      actions={canManage && runButton}
    >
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
            <Findings scope={cluster} items={items} />
          </>
        )}
      </QueryBoundary>
    </Panel>
  )
}

function Findings({ scope, items }: { readonly scope: string; readonly items: readonly Finding[] }) {
  const [showAll, setShowAll] = useState(false)
  const open = items.filter(({ state }) => state !== 'dismissed')
  const ignored = items.filter(({ state }) => state === 'dismissed')
  const shown = showAll ? open : selectInitial(open)
  return (
    <>
      <ul>
        {shown.map((finding) => (
          <FindingRow key={finding.id} scope={scope} finding={finding} />
        ))}
      </ul>
      {shown.length < open.length && (
        <button type="button" className="btn" onClick={() => setShowAll(true)}>
          Show all {open.length} findings
        </button>
      )}
      {ignored.length > 0 && (
        <details>
          <summary>Ignored findings ({ignored.length})</summary>
          <ul>
            {ignored.map((finding) => (
              <IgnoredFindingRow key={finding.id} scope={scope} finding={finding} />
            ))}
          </ul>
        </details>
      )}
    </>
  )
}

function Report({ scope, report }: { readonly scope: string; readonly report: HealthScanReport }) {
  const { at, model, costMicros, notChecked } = report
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
      {notChecked.map(({ what: label, reason }) => (
        <p key={label} className="problem-meta">
          Cannot check {label}: {reason}
        </p>
      ))}
    </div>
  )
}
