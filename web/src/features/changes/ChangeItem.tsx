import { useState } from 'react'
import { DiffView } from '../../components/DiffView.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import type { ChangeEntry, ChangeEntryKind } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'

const KIND_LABELS: Readonly<Record<ChangeEntryKind, string>> = {
  guestConfig: 'Configuration',
  networkConfig: 'Network',
  storageConfig: 'Storage',
  packageUpgrade: 'Packages',
  migration: 'Migration',
  reboot: 'Reboot',
  insideGuest: 'Inside guest',
  setting: 'Setting',
  task: 'Task',
}

function describeOrigin({ at, notBefore, user, diff }: ChangeEntry): string {
  const time = notBefore
    ? `Between ${formatTimestamp(notBefore)} and ${formatTimestamp(at)}`
    : formatTimestamp(at)
  if (user) {
    return `${time} · ${user}`
  }
  return diff ? `${time} · user not logged` : time
}

export function ChangeItem({ entry }: { readonly entry: ChangeEntry }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <li>
      <div className="inline">
        <Badge tone={entry.kind === 'task' ? 'neutral' : 'info'}>{KIND_LABELS[entry.kind]}</Badge>
        <span className="grow">{entry.summary}</span>
        {entry.diff && (
          <button
            type="button"
            className="btn btn-small"
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            {isOpen ? 'Hide diff' : 'Show diff'}
          </button>
        )}
      </div>
      <span className="dim">{describeOrigin(entry)}</span>
      {entry.error && <span className="text-bad">Failed: {entry.error}</span>}
      {isOpen && entry.diff && <DiffView label={entry.summary} diff={entry.diff} />}
    </li>
  )
}
