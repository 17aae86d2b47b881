import { DataUnavailable } from '../../../components/status/DataUnavailable.tsx'
import { Loading } from '../../../components/status/Notice.tsx'
import type { Cluster } from '../clusterState.ts'
import { getDataAvailability } from '../liveStatus.ts'

interface Props {
  readonly clusters: readonly Cluster[]
  readonly subject: 'nodes' | 'storage'
}

const sources = {
  nodes: { privilege: 'canSeeNodes', rows: 'nodes' },
  storage: { privilege: 'canSeeStorage', rows: 'storages' },
} as const

/** Explains why a cluster contributes no rows, so that missing data never looks like an empty list. */
export function AvailabilityNotices({ clusters, subject }: Props) {
  if (clusters.length === 0) {
    return <Loading subject={subject} />
  }
  const { privilege, rows } = sources[subject]
  return clusters
    .filter((cluster) => cluster[rows].size === 0)
    .map((cluster) => {
      const availability = getDataAvailability(cluster, privilege)
      const { name, access } = cluster.header
      if (availability === 'seen') {
        return (
          <p key={cluster.key} className="dim">
            No {subject} in {name}
          </p>
        )
      }
      return (
        <DataUnavailable
          key={cluster.key}
          subject={clusters.length > 1 ? `${subject} in ${name}` : subject}
          availability={availability}
          missingPrivileges={access?.missing ?? []}
          fixCommands={access?.fixCommands ?? []}
        />
      )
    })
}
