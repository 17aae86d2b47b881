import { Notice } from '../../components/Notice.tsx'
import type { UnavailableBackupSource } from '../../contract/rest.gen.ts'

interface Props {
  readonly sources: readonly UnavailableBackupSource[]
  readonly title?: string
}

/** Warns that a backup list is incomplete. */
export function UnavailableSources({ sources, title = 'Some backups cannot be listed' }: Props) {
  if (sources.length === 0) {
    return null
  }
  return (
    <Notice title={title} tone="warn" banner>
      <ul>
        {sources.map(({ cluster, storage, reason }) => (
          <li key={`${cluster}/${storage}/${reason}`}>
            {storage === null ? `Cluster ${cluster}` : `Storage ${storage} (${cluster})`}: {reason}
          </li>
        ))}
      </ul>
    </Notice>
  )
}
