import type { AccessView } from '../../contract/hubs.gen.ts'
import { useCluster } from './store.ts'
import { type DataAvailability, getDataAvailability } from './liveStatus.ts'

const nothing: readonly string[] = []

interface Seeing {
  readonly availability: DataAvailability
  readonly missingPrivileges: readonly string[]
  readonly fixCommands: readonly string[]
}

export function useDataAvailability(kind: 'canSeeNodes' | 'canSeeGuests' | 'canSeeStorage'): Seeing {
  const seen = useCluster((cluster) => getDataAvailability(cluster, kind)) ?? 'loading'
  const access: AccessView | null = useCluster((cluster) => cluster.header.access)
  return { availability: seen, missingPrivileges: access?.missing ?? nothing, fixCommands: access?.cure ?? nothing }
}
