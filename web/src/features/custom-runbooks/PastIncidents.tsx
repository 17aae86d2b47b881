import { Badge, type BadgeTone } from '../../components/status/Badge.tsx'
import type { RunbookPreview, RunbookPreviewResult } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'

const RESULTS: Record<RunbookPreviewResult, { readonly label: string; readonly tone: BadgeTone }> = {
  wouldRun: { label: 'Would have run', tone: 'ok' },
  wouldNotRun: { label: 'Would not have run', tone: 'neutral' },
  unknown: { label: 'Unknown', tone: 'warn' },
}

/** The past incidents that match a runbook's trigger. */
export function PastIncidents({ preview }: { readonly preview: RunbookPreview }) {
  const { matches, matchCount, incidentCount } = preview
  return (
    <section className="stack" aria-label="Past problems">
      <p>
        <b>Past problems:</b>{' '}
        {incidentCount === 0
          ? 'None recorded'
          : `${matchCount} of the last ${incidentCount} matched the trigger.`}
        {matchCount > matches.length && ` Showing the newest ${matches.length}.`}
      </p>
      {matches.length > 0 && (
        <ul className="stack">
          {matches.map(({ incident, cluster, name, openedAt, result, reason }) => (
            <li key={incident} className="inline">
              <Badge tone={RESULTS[result].tone}>{RESULTS[result].label}</Badge>
              {name} in {cluster} · {formatTimestamp(openedAt)}
              {reason !== null && <span className="dim">{reason}</span>}
            </li>
          ))}
        </ul>
      )}
    </section>
  )
}
