import { useState } from 'react'
import { DiffView } from '../../../components/DiffView.tsx'
import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import type {
  HostConfigChangeKind,
  HostConfigChanges,
  HostConfigFileChange,
} from '../../../contract/rest.gen.ts'
import { capitalize, formatCount } from '../../../lib/format.ts'

const TONES: Record<HostConfigChangeKind, BadgeTone> = { added: 'ok', removed: 'bad', modified: 'info' }

/** Longer lists start collapsed. */
const MAX_EXPANDED_FILES = 5

function FileChange({
  change,
  expanded,
}: {
  readonly change: HostConfigFileChange
  readonly expanded: boolean
}) {
  const [open, setOpen] = useState(expanded)
  const { path, kind, permissions, diff } = change
  return (
    <details open={open} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <Badge tone={TONES[kind]}>{capitalize(kind)}</Badge> <span className="mono">{path}</span>
      </summary>
      {permissions !== null && <p>Mode and owner: {permissions}</p>}
      {diff === null && <p className="dim">Binary file</p>}
      {open && diff !== null && <DiffView label={`Changes to ${path}`} diff={diff} />}
    </details>
  )
}

export function HostConfigChangeList({ changes }: { readonly changes: HostConfigChanges }) {
  const { files, total, excludedPaths } = changes
  return (
    <div className="stack">
      {total === 0 && <p className="dim">No differences</p>}
      {files.map((change) => (
        <FileChange key={change.path} change={change} expanded={total <= MAX_EXPANDED_FILES} />
      ))}
      {total > files.length && (
        <p className="dim">
          Showing {files.length} of {total} files. Download the archive to see all of them.
        </p>
      )}
      {excludedPaths.length > 0 && (
        <details>
          <summary>{formatCount(excludedPaths.length, 'file')} left out as possible secrets</summary>
          <ul className="mono">
            {excludedPaths.map((path) => (
              <li key={path}>{path}</li>
            ))}
          </ul>
        </details>
      )}
    </div>
  )
}
