import { DataUnavailable } from '../../components/status/DataUnavailable.tsx'
import type { Cluster } from '../clusters/clusterState.ts'
import { getDataAvailability } from '../clusters/liveStatus.ts'

/** Whether the cluster's guest list was read, so that an absent guest does not exist. */
export const hasGuestList = (cluster: Cluster | null): boolean =>
  getDataAvailability(cluster, 'canSeeGuests') === 'seen'

/** Explains why a cluster's guests cannot be listed. Renders nothing if they can. */
export function GuestsUnavailable({
  cluster,
  showName,
}: {
  readonly cluster: Cluster | null
  readonly showName?: boolean
}) {
  const availability = getDataAvailability(cluster, 'canSeeGuests')
  if (availability === 'seen') {
    return null
  }
  const access = cluster?.header.access
  return (
    <DataUnavailable
      subject={showName && cluster ? `guests of ${cluster.header.name}` : 'guests'}
      availability={availability}
      missingPrivileges={access?.missing ?? []}
      fixCommands={access?.fixCommands ?? []}
    />
  )
}
