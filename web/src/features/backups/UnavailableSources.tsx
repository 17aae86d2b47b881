import { Notice } from '../../components/status/Notice.tsx'
import type { UnavailableBackupSource } from '../../contract/rest.gen.ts'
import { useClusterStore } from '../clusters/store.ts'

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
            <SourceName cluster={cluster} storage={storage} />: {reason}
          </li>
        ))}
      </ul>
    </Notice>
  )
}

function SourceName({ cluster, storage }: Pick<UnavailableBackupSource, 'cluster' | 'storage'>) {
  const name = useClusterStore(({ clusters }) => clusters[cluster]?.header.name ?? cluster)
  return storage === null ? `Cluster ${name}` : `Storage ${storage} (${name})`
}
