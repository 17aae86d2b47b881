import { Link } from '@tanstack/react-router'
import { Badge } from '../../../components/status/Badge.tsx'
import type { AuditRowView } from '../../../contract/rest.gen.ts'
import { formatShortDate, formatTime } from '../../../lib/format.ts'
import { buildPath } from '../../../lib/routing/urlPath.ts'
import { TierBadge } from '../../actions/TierBadge.tsx'
import { formatChannel } from './auditLabels.ts'
import { getEntryResult } from './auditRows.ts'
import './audit.css'

/** Shows entries as they are stored. */
export const AuditEntries = ({ entries }: { readonly entries: readonly AuditRowView[] }) => (
  <ol className="stack" aria-label="Audit entries">
    {entries.map((entry) => {
      const { label, tone } = getEntryResult(entry)
      return (
        <li key={entry.seq} className="audit-entry">
          <p className="inline">
            <b>Entry #{entry.seq}</b>
            <Badge tone={tone}>{label}</Badge>
            {entry.tool !== '' && <TierBadge tier={entry.tier} />}
            <time dateTime={entry.at}>
              {formatShortDate(entry.at)} {formatTime(entry.at)}
            </time>
          </p>
          <p className="dim">
            {[entry.actor, formatChannel(entry.channel), entry.tool, entry.part, entry.verdict]
              .filter(Boolean)
              .join(' · ')}
          </p>
          <pre>{entry.text ?? 'The details were deleted.'}</pre>
          <p className="dim">
            Call{' '}
            <Link className="link" to={buildPath('audit', entry.id)}>
              {entry.id}
            </Link>
            {entry.digest !== '' && ` · Digest ${entry.digest}`}
          </p>
        </li>
      )
    })}
  </ol>
)
