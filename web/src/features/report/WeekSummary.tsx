import { Link } from '@tanstack/react-router'
import type { WeeklyAvailability, WeeklyClusterReport } from '../../contract/rest.gen.ts'
import { formatDate, formatPercent } from '../../lib/format.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { formatAvailability, formatMeasured, formatTrend } from './reportText.ts'

const toAvailabilityRow = (item: WeeklyAvailability) => [
  item.name,
  formatAvailability(item),
  formatMeasured(item),
]

/** The first part of a cluster's report: what to do next, and how the week went. */
export function WeekSummary({ report }: { readonly report: WeeklyClusterReport }) {
  const { recommendations, nodes, services, backups, storages, fixes, fixCount } = report
  return (
    <>
      {recommendations.length > 0 && (
        <div className="report-section">
          <h3>Top recommendations</h3>
          <ol>
            {recommendations.map(({ title, summary, count, impact, fix }) => (
              <li key={title}>
                <strong>{summary}</strong>
                {count > 1 && ` And ${count - 1} more like it.`}
                <p>
                  {impact} {fix}
                </p>
              </li>
            ))}
          </ol>
        </div>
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
        <Link className="link report-controls" to={scopedPath(report.cluster, 'backups')}>
          Open Backups
        </Link>
      </div>
      <TableSection
        title="Fullest storages"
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
    </>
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
            <tr key={name}>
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
