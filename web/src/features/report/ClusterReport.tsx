import type { ReactNode } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import type { WeeklyClusterReport, WeeklyFindingGroup } from '../../contract/rest.gen.ts'
import { formatDate, formatShortTime } from '../../lib/format.ts'
import { WeekSummary } from './WeekSummary.tsx'

export function ClusterReport({ report }: { readonly report: WeeklyClusterReport }) {
  const { checkedAt, findings, notChecked, ignored } = report
  return (
    <Panel title={report.name} className="report-cluster">
      <p>{report.health}</p>
      <p>
        New problems: {report.newProblems}. Recommendations completed: {report.findingsFixed}.
      </p>
      <p>
        {checkedAt === null
          ? 'No health check has run yet.'
          : `Last health check: ${formatDate(checkedAt)} ${formatShortTime(checkedAt)}.`}
        {checkedAt !== null && findings.length === 0 && ' No recommendations.'}
      </p>
      <WeekSummary report={report} />
      {findings.length > 0 && <h3 className="report-part">All recommendations</h3>}
      {findings.map((group) => (
        <FindingGroup key={group.kind} group={group} />
      ))}
      <ListSection title="Not checked">
        {notChecked.map(({ what: label, reason }) => (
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
    </Panel>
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

function FindingGroup({ group }: { readonly group: WeeklyFindingGroup }) {
  const unlistedCount = group.count - group.items.length
  return (
    <div className="report-section">
      <h3>{group.title}</h3>
      <ul>
        {group.items.map(({ id, summary, isNew, evidence }) => (
          <li key={id}>
            {isNew && <strong>New: </strong>}
            {summary}{' '}
            <span className="dim">
              {evidence.map(({ what: label, seen: value }) => `${label}: ${value}`).join('; ')}
            </span>
          </li>
        ))}
        {unlistedCount > 0 && <li>and {unlistedCount} more</li>}
      </ul>
      <p>Why it matters: {group.impact}</p>
      <p>How to fix it: {group.fix}</p>
    </div>
  )
}
