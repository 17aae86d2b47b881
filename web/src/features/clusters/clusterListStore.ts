import { create } from 'zustand'
import type { ClusterEntry } from '../../contract/hubs.gen.ts'
import { clusterKeyFromPath, useClusterStore } from './store.ts'
import { useLocation } from '../../lib/navigation.ts'

/** Which clusters the server watches, also those that nothing was read of yet; null until it said so. */
export const useClusterListStore = create<{ readonly list: readonly ClusterEntry[] | null }>(() => ({ list: null }))

/** The name of a cluster in the address that the server does not watch; null while that is not known. */
export function useUnknownClusterKey(): string | null {
  const named = useLocation(({ path }) => clusterKeyFromPath(path))
  const here = useClusterStore(({ clusters: all }) => named !== null && named in all)
  // One that was added just now is watched before anything of it is known.
  const listed = useClusterListStore(({ list }) => list === null || list.some(({ key }) => key === named))
  return here || listed ? null : named
}
