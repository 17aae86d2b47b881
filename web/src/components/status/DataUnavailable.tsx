import { CommandSnippet } from '../CommandSnippet.tsx'
import { Loading, Notice } from './Notice.tsx'

interface Props {
  readonly subject: string
  readonly availability: 'loading' | 'waiting' | 'unreachable' | 'hidden'
  readonly missingPrivileges: readonly string[]
  readonly fixCommands: readonly string[]
}

/** Replaces a list whose emptiness would be misleading, because the data is missing or hidden. */
export function DataUnavailable({ subject, availability, missingPrivileges, fixCommands }: Props) {
  if (availability === 'loading' || availability === 'waiting') {
    return <Loading subject={subject} />
  }
  if (availability === 'unreachable') {
    return (
      <Notice title={`Cannot load ${subject}`} tone="bad">
        <p>The cluster is unreachable.</p>
      </Notice>
    )
  }
  return (
    <Notice title={`No permission to view ${subject}`} tone="warn">
      <p>
        The API token lacks the required privileges.
        {missingPrivileges.length > 0 && ` Missing: ${missingPrivileges.join(', ')}.`}
      </p>
      <CommandSnippet commands={fixCommands} />
    </Notice>
  )
}
