import { useMutation, useQuery } from '@tanstack/react-query'
import { useShallow } from 'zustand/react/shallow'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import { getClusters, isDemo, stopDemo } from '../../../features/clusters/api.ts'
import { clusterStatusDisplay, useResourceCounts } from '../../../features/clusters/connect/clusterStatus.ts'
import { useLiveStatus } from '../../../features/clusters/liveStatus.ts'
import { getLastSelectedClusterKey, useClusterStore } from '../../../features/clusters/store.ts'
import { navigate } from '../../../lib/routing/navigation.ts'
import { scopedPath } from '../../../lib/routing/paths.ts'
import { finishSetup } from './api.ts'
import { StepButtons } from './StepButtons.tsx'

export function SetupComplete({ onBack }: { onBack: () => void }) {
  const clusterKeys = useClusterStore(useShallow(({ clusters }) => Object.keys(clusters).sort()))
  const query = useQuery({ queryKey: ['clusters'], queryFn: getClusters })
  const listings = query.data ?? []
  const canStopDemo = listings.length > 1 && listings.some((listing) => isDemo(listing) && !listing.paused)
  const stop = useMutation({ mutationFn: () => stopDemo(), onSettled: () => query.refetch() })
  const finish = useMutation({
    mutationFn: () => finishSetup(),
    onSuccess: () => {
      const selectedKey = getLastSelectedClusterKey()
      const cluster =
        listings.find(({ key }) => key === selectedKey) ?? listings.find((listing) => !isDemo(listing))
      navigate(cluster ? scopedPath(cluster.key, 'overview') : '/')
    },
  })
  return (
    <div className="stack">
      {clusterKeys.length === 0 && (
        <p>No cluster is connected. You can connect one under Settings → Clusters.</p>
      )}
      <ul className="setup-clusters" aria-label="Clusters">
        {clusterKeys.map((key) => (
          <ClusterSummary key={key} cluster={key} />
        ))}
      </ul>
      <ErrorMessage error={stop.error ?? finish.error} />
      <StepButtons onBack={onBack}>
        <button
          type="button"
          className="btn btn-strong"
          disabled={finish.isPending}
          onClick={() => finish.mutate()}
        >
          Open dashboard
        </button>
        {canStopDemo && (
          <button type="button" className="btn" disabled={stop.isPending} onClick={() => stop.mutate()}>
            Stop demo
          </button>
        )}
      </StepButtons>
    </div>
  )
}

function ClusterSummary({ cluster }: { cluster: string }) {
  const { label, shape, tone } = clusterStatusDisplay[useLiveStatus(cluster)]
  const counts = useResourceCounts(cluster)
  const name = useClusterStore(({ clusters }) => clusters[cluster]?.header.name ?? cluster)
  return (
    <li>
      <StatusIcon shape={shape} tone={tone} />
      <b>{name}</b> <span className="dim grow">{counts}</span> <span>{label}</span>
    </li>
  )
}
