import { EmptyState } from '../../components/status/EmptyState.tsx'
import { Loading } from '../../components/status/Notice.tsx'
import { getDataAvailability } from '../clusters/liveStatus.ts'
import { liveStatusAppearance } from '../clusters/liveStatusAppearance.ts'
import type { ClusterStatus } from '../clusters/useClusterStatuses.ts'

const PRIVILEGES = { nodes: 'canSeeNodes', guests: 'canSeeGuests', storage: 'canSeeStorage' } as const

interface Props {
  readonly clusters: readonly ClusterStatus[]
  readonly subject: keyof typeof PRIVILEGES
  /** Shown if the panel has no rows and all data is current. */
  readonly emptyTitle: string
  readonly isEmpty: boolean
}

function getNotice({ state, live }: ClusterStatus, subject: Props['subject']): string | null {
  const availability = getDataAvailability(state, PRIVILEGES[subject])
  if (availability === 'hidden') {
    return `No permission to view ${subject}.`
  }
  if (live === 'live' || live === 'connecting' || live === 'waiting') {
    return null
  }
  const { word } = liveStatusAppearance[live]
  return availability === 'seen' ? `${word}: last known values.` : `${word}: no data.`
}

/** Explains why a panel's rows are missing, incomplete or out of date. */
export function DataNotices({ clusters, subject, emptyTitle, isEmpty }: Props) {
  const notices = clusters.flatMap((cluster) => {
    const text = getNotice(cluster, subject)
    return text === null ? [] : [{ cluster, text }]
  })
  if (notices.length > 0) {
    return notices.map(({ cluster, text }) => (
      <p key={cluster.key} className="overview-notice text-warn">
        {clusters.length > 1 && `${cluster.name} · `}
        {text}
      </p>
    ))
  }
  if (!isEmpty) {
    return null
  }
  const loaded = clusters.every(({ state }) => getDataAvailability(state, PRIVILEGES[subject]) === 'seen')
  return loaded && clusters.length > 0 ? (
    <EmptyState title={emptyTitle} />
  ) : (
    <Loading subject={subject} lines={3} />
  )
}
