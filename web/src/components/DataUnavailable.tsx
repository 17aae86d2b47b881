import { CommandSnippet } from './CommandSnippet.tsx'
import { Loading, Notice } from './Notice.tsx'

interface Props {
  readonly subject: string
  readonly availability: 'loading' | 'waiting' | 'blind' | 'hidden'
  readonly missingPrivileges: readonly string[]
  readonly fixCommands: readonly string[]
}

/** Stands where a list would be whenever an empty list could not be believed. */
export function DataUnavailable({ subject: what, availability: sight, missingPrivileges: missing, fixCommands: cure }: Props) {
  if (sight === 'loading' || sight === 'waiting') {
    return <Loading subject={what} />
  }
  if (sight === 'blind') {
    return (
      <Notice title={`Blind: no ${what} read`} tone="bad">
        <p>Proxmox has not answered yet.</p>
      </Notice>
    )
  }
  return (
    <Notice title={`Cannot see ${what}`} tone="warn">
      <p>
        The token has no right to read them, so this is not an empty list.
        {missing.length > 0 && ` Missing: ${missing.join(', ')}.`}
      </p>
      <CommandSnippet lines={cure} />
    </Notice>
  )
}
