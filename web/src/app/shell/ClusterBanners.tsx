import { Link } from '@tanstack/react-router'
import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { Popover } from '../../components/overlays/Popover.tsx'
import { selectIsShutDown, useHealthStore } from '../../features/clusters/healthStore.ts'
import { useLiveStatus } from '../../features/clusters/liveStatus.ts'
import { useClusterStore, useLastUpdateStore } from '../../features/clusters/store.ts'
import { useClusterShutdown } from '../../features/power/api.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { formatDuration, formatTimestamp, secondsSince } from '../../lib/format.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { Banner } from './Banner.tsx'
import { ExpandableError } from './ExpandableError.tsx'

interface Props {
  readonly cluster: string
  /** Names the cluster when the banners of several clusters are shown. */
  readonly prefix: string
}

/** Explains why a cluster's data is out of date. */
export function ClusterStatusBanner(props: Props) {
  const status = useLiveStatus(props.cluster)
  switch (status) {
    case 'unreachable':
      return <UnreachableBanner {...props} />
    case 'stale':
      return <StaleBanner {...props} />
    case 'paused':
      return (
        <Banner tone="info" title={`${props.prefix}Monitoring is paused.`}>
          Showing the last known state.
        </Banner>
      )
    default:
      return null
  }
}

function UnreachableBanner({ cluster, prefix }: Props) {
  const header = useClusterStore(({ clusters }) => clusters[cluster]?.header)
  const now = useClockStore((state) => Math.floor(state.now / 10_000) * 10_000)
  const shutdown = useClusterShutdown(cluster)
  const isShutDown = useHealthStore((store) => selectIsShutDown(store, cluster))
  if (!header?.unreachableSince) {
    return null
  }
  if (shutdown) {
    const path = scopedPath(cluster, 'power')
    const unconfirmed = shutdown.nodes.filter((node) => node.isPowerOffUnconfirmed).map((node) => node.name)
    const outcome = unconfirmed.length > 0 ? 'Shutdown requested' : 'Cluster shut down'
    return (
      <Banner
        tone="warn"
        title={`${prefix}${outcome} by ${shutdown.requestedBy ?? 'the power plan'}.`}
        action={
          <Link className="btn btn-small" to={path} href={path}>
            Open Power page
          </Link>
        }
      >
        {unconfirmed.length > 0 && `${unconfirmed.join(', ')} did not confirm the power-off and may be on. `}
        No response since {formatTimestamp(header.unreachableSince)}. Showing the last known state.
      </Banner>
    )
  }
  if (isShutDown) {
    return (
      <Banner tone="warn" title={`${prefix}Cluster shut down.`}>
        No response since {formatTimestamp(header.unreachableSince)}. Showing the last known state.
      </Banner>
    )
  }
  const duration = formatDuration(secondsSince(header.unreachableSince, now))
  return (
    <Banner
      tone="bad"
      title={`${prefix}Cluster unreachable since ${formatTimestamp(header.unreachableSince)} (${duration}).`}
    >
      {header.observedAt === null ? 'No data has been received yet.' : 'Showing the last known state.'}
      {header.error && <ExpandableError text={header.error} />}
    </Banner>
  )
}

function StaleBanner({ cluster, prefix }: Props) {
  const receivedAt = useLastUpdateStore((state) => state.receivedAt[cluster])
  return (
    <Banner tone="warn" title={`${prefix}Data is out of date.`}>
      {receivedAt !== undefined && `No update since ${formatTimestamp(receivedAt)}. `}Showing the last known
      state.
    </Banner>
  )
}

export function PrivilegeBanner({ cluster, prefix }: Props) {
  const access = useClusterStore(({ clusters }) => clusters[cluster]?.header.access)
  if (!access || access.missing.length === 0) {
    return null
  }
  const hidden = [
    !access.canSeeNodes && 'nodes',
    !access.canSeeGuests && 'guests',
    !access.canSeeStorage && 'storage',
  ].filter(Boolean)
  const problem = hidden.length > 0 ? `cannot see ${hidden.join(', ')}` : 'lacks privileges'
  const action = access.fixCommands.length > 0 && (
    <Popover label="Show commands" trigger="Show commands" className="btn btn-small">
      <div className="stack">
        <p>Run these commands on a node to grant the privileges:</p>
        <CommandSnippet commands={access.fixCommands} />
      </div>
    </Popover>
  )
  return (
    <Banner tone="warn" title={`${prefix}The API token ${problem}.`} action={action}>
      Missing: {access.missing.join(', ')}.
    </Banner>
  )
}
