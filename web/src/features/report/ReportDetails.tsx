import type { ReactNode } from 'react'
import type {
  WeeklyAvailability,
  WeeklyClusterReport,
  WeeklyRecommendationGroup,
} from '../../contract/rest.gen.ts'
import { formatDate, formatDuration, formatPercent, formatShortTime } from '../../lib/format.ts'
import { formatAvailability, formatMeasured, formatTrend } from './reportText.ts'

const toAvailabilityRow = (item: WeeklyAvailability) => [
  item.name,
  formatAvailability(item),
  formatMeasured(item),
]

/** Everything behind the figures and charts of a cluster's report. */
export function ReportDetails({ report }: { readonly report: WeeklyClusterReport }) {
  const { nodes, services, backups, storages, fixes, fixCount, recommendations, notChecked, ignored } = report
  return (
    <div className="report-body">
      <TableSection
        title="New problems"
        headers={['Problem', 'Began', 'Lasted']}
        rows={report.problems.map(({ title, since, endedAt }) => [
          title,
          `${formatDate(since)} ${formatShortTime(since)}`,
          endedAt === null ? 'Still open' : formatDuration((Date.parse(endedAt) - Date.parse(since)) / 1_000),
        ])}
      />
      {report.newProblems > report.problems.length && (
        <p>and {report.newProblems - report.problems.length} more</p>
      )}
      <TableSection
        title="Node availability"
        headers={['Node', 'Available', 'Measured']}
        rows={nodes.map(toAvailabilityRow)}
      />
      <TableSection
        title="Service availability"
        headers={['Service check', 'Available', 'Measured']}
        rows={services.map(toAvailabilityRow)}
      />
      <div className="report-section">
        <h3>Backups</h3>
        <p>{backups?.summary ?? 'Unknown: the backups cannot be read.'}</p>
        {backups && backups.unprotected.length > 0 && (
          <p>Without a good, recent backup: {backups.unprotected.join(', ')}.</p>
        )}
      </div>
      <TableSection
        title="Storage"
        headers={['Storage', 'Used', 'Trend']}
        rows={storages.map((item) => [
          item.storage,
          item.usage === null ? 'Unknown' : formatPercent(item.usage),
          formatTrend(item),
        ])}
      />
      {fixes.length > 0 && (
        <div className="report-section">
          <h3>Fixed by Jarvis</h3>
          <ul>
            {fixes.map(({ incident, at, problem, action }) => (
              <li key={incident}>
                {formatDate(at)}: {problem} Fix: {action}.
              </li>
            ))}
            {fixCount > fixes.length && <li>and {fixCount - fixes.length} more</li>}
          </ul>
        </div>
      )}
      <p>Recommendations completed: {report.recommendationsFixed}.</p>
      {recommendations.length > 0 && <h3 className="report-part">All recommendations</h3>}
      {recommendations.map((group) => (
        <RecommendationGroup key={group.kind} group={group} />
      ))}
      <ListSection title="Not checked">
        {notChecked.map(({ source: label, reason }) => (
          <li key={label}>
            {label}: {reason}
          </li>
        ))}
      </ListSection>
      <ListSection title="Ignored">
        {ignored.map(({ id, summary, by, reason }) => (
          <li key={id}>
            {summary} Reason ({by}): {reason}
          </li>
        ))}
      </ListSection>
    </div>
  )
}

interface TableProps {
  readonly title: string
  readonly headers: readonly string[]
  readonly rows: readonly (readonly string[])[]
}

/** A plain table, which prints whole. */
function TableSection({ title, headers, rows }: TableProps) {
  if (rows.length === 0) {
    return null
  }
  return (
    <div className="report-section">
      <h3>{title}</h3>
      <table aria-label={title}>
        <thead>
          <tr>
            {headers.map((header) => (
              <th key={header} scope="col">
                {header}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(([name, value, detail]) => (
            <tr key={`${name} ${value}`}>
              <th scope="row">{name}</th>
              <td>{value}</td>
              <td className="dim">{detail}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

function ListSection({
  title,
  children,
}: {
  readonly title: string
  readonly children: readonly ReactNode[]
}) {
  if (children.length === 0) {
    return null
  }
  return (
    <div className="report-section">
      <h3>{title}</h3>
      <ul>{children}</ul>
    </div>
  )
}

function RecommendationGroup({ group }: { readonly group: WeeklyRecommendationGroup }) {
  const unlistedCount = group.count - group.items.length
  return (
    <div className="report-section">
      <h3>{group.title}</h3>
      <ul>
        {group.items.map(({ id, summary, isNew, evidence }) => (
          <li key={id}>
            {isNew && <strong>New: </strong>}
            {summary}{' '}
            <span className="dim">{evidence.map(({ label, value }) => `${label}: ${value}`).join('; ')}</span>
          </li>
        ))}
        {unlistedCount > 0 && <li>and {unlistedCount} more</li>}
      </ul>
      <p>Why it matters: {group.impact}</p>
      <p>How to fix it: {group.fix}</p>
    </div>
  )
}
