import { compareText } from '../../../lib/compareText.ts'
import { useClusterStore } from '../../clusters/store.ts'

/** The cluster's backup storages, shared ones first. A local storage appears once for all nodes. */
export function useBackupStorages(cluster: string): readonly { name: string; shared: boolean }[] {
  const storages = useClusterStore(({ clusters }) => clusters[cluster]?.storages)
  const byName = new Map(
    [...(storages?.values() ?? [])]
      .filter(({ content, missing }) => !missing && content.includes('backup'))
      .map(({ name, shared }) => [name, { name, shared }]),
  )
  return [...byName.values()].sort(
    (a, b) => Number(b.shared) - Number(a.shared) || compareText(a.name, b.name),
  )
}
