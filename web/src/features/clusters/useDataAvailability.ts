import type { AccessView } from '../../contract/hubs.gen.ts'
import { type DataAvailability, getDataAvailability } from './liveStatus.ts'
import { useCluster } from './store.ts'

const NONE: readonly string[] = []

interface DataAccess {
  readonly availability: DataAvailability
  readonly missingPrivileges: readonly string[]
  readonly fixCommands: readonly string[]
}

export function useDataAvailability(kind: 'canSeeNodes' | 'canSeeGuests' | 'canSeeStorage'): DataAccess {
  const availability = useCluster((cluster) => getDataAvailability(cluster, kind)) ?? 'loading'
  const access: AccessView | null = useCluster((cluster) => cluster.header.access)
  return { availability, missingPrivileges: access?.missing ?? NONE, fixCommands: access?.cure ?? NONE }
}
