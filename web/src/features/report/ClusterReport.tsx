import { Details } from '../../components/layout/Details.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { UsageBar } from '../../components/status/UsageBar.tsx'
import type { WeeklyClusterReport } from '../../contract/rest.gen.ts'
import { formatDate, formatDuration, formatShortTime } from '../../lib/format.ts'
import { DayChart } from './DayChart.tsx'
import { NodeTrends } from './NodeTrends.tsx'
import { ReportDetails } from './ReportDetails.tsx'
import { ReportFigures } from './ReportFigures.tsx'
import { formatUsageWithChange } from './reportText.ts'

const MAX_STORAGES = 5

const BACKUP_SERIES = [
  { field: 'backupsSucceeded', name: 'succeeded', tone: 'ok' },
  { field: 'backupsFailed', name: 'failed', tone: 'bad' },
] as const

const PROBLEM_SERIES = [{ field: 'newProblems', name: 'new', tone: 'warn' }] as const

interface Props {
  readonly report: WeeklyClusterReport
}

export function ClusterReport({ report }: Props) {
  const { days, storages } = report
  return (
    <Panel title={report.name} className="report-cluster">
      <div className="report-body">
        <p className="report-health">
          <span className="dim">Now:</span> {report.health}
        </p>
        <ReportFigures report={report} />
        {report.unreachableSeconds > 0 && (
          <p className="text-warn">
            Unreachable for {formatDuration(report.unreachableSeconds)}, which counts only against nodes that
            were off.
          </p>
        )}
        <div className="report-columns">
          <DayChart title="Backup tasks" days={days} series={BACKUP_SERIES} />
          <DayChart title="New problems" days={days} series={PROBLEM_SERIES} />
        </div>
        <NodeTrends cluster={report.cluster} nodes={report.nodes} />
        <div className="report-columns">
          <Recommendations report={report} />
          {storages.length > 0 && (
            <section className="report-section">
              <h3>Fullest storages</h3>
              {storages.slice(0, MAX_STORAGES).map((item) => (
                <UsageBar
                  key={item.storage}
                  showLabel
                  label={item.storage}
                  fraction={item.usage}
                  text={formatUsageWithChange(item)}
                />
              ))}
            </section>
          )}
        </div>
        <Details>
          <ReportDetails report={report} />
        </Details>
      </div>
    </Panel>
  )
}

function Recommendations({ report: { topRecommendations, checkedAt, notChecked } }: Props) {
  return (
    <section className="report-section">
      <h3>Top recommendations</h3>
      {topRecommendations.length > 0 && (
        <ol>
          {topRecommendations.map(({ title, summary, count, fix }) => (
            <li key={title}>
              <strong>{summary}</strong>
              {count > 1 && ` And ${count - 1} more.`}
              <p className="dim">{fix}</p>
            </li>
          ))}
        </ol>
      )}
      {checkedAt !== null && topRecommendations.length === 0 && <p>No recommendations</p>}
      <p className="dim">
        {checkedAt === null
          ? 'No health check has run yet.'
          : `Last health check: ${formatDate(checkedAt)} ${formatShortTime(checkedAt)}.`}
        {notChecked.length > 0 && ' Some checks could not run.'}
      </p>
    </section>
  )
}
