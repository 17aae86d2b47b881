import { MessagePackHubProtocol } from '@microsoft/signalr-protocol-msgpack'
import type { ClusterClient, ClusterHub, GuestView } from '../../contract/hubs.gen.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { createHubClient } from '../../lib/api/realtime.ts'
import { notifyClusterRemoved } from '../../lib/clusterRemoval.ts'
import { useClusterListStore } from './clusterListStore.ts'
import { applyDelta, type Cluster, clusterFromView } from './clusterState.ts'
import { markClusterUpdated, retainClusters, setCluster, useClusterStore } from './store.ts'
import { setTaskProgress } from './taskProgressStore.ts'
import { recordTrendSample } from './trendStore.ts'

export async function subscribeToClusters(
  signal: AbortSignal,
  beforeConnect: (unauthorized: boolean) => Promise<boolean>,
): Promise<void> {
  const hub = createHubClient<ClusterHub, ClusterClient>('/hubs/cluster', new MessagePackHubProtocol())
  /** The local sequence number at which a heartbeat was last ahead, by cluster. */
  const laggingAt = new Map<string, number>()
  /** The instance last seen under each key, including clusters that were removed. */
  const instances = new Map<string, string>()
  /** Guest batches that precede the snapshot of a large cluster. */
  const guestBatches = new Map<string, { readonly sequence: number; readonly guests: readonly GuestView[] }>()
  let resyncRequested = false

  const accept = (cluster: Cluster) => {
    if (signal.aborted) {
      return
    }
    instances.set(cluster.key, cluster.header.instance)
    setCluster(cluster)
    markClusterUpdated(cluster.key)
    recordTrendSample(cluster)
  }
  const resync = () => {
    if (resyncRequested) {
      return
    }
    resyncRequested = true
    hub.invoke('Resync').catch(() => {
      resyncRequested = false
    })
  }

  hub.on('Clusters', (entries) => {
    if (signal.aborted) {
      return
    }
    const previous = useClusterListStore.getState().list ?? []
    useClusterListStore.setState({ list: entries })
    retainClusters(new Set(entries.map(({ key }) => key)))
    for (const { key, origin } of previous) {
      if (!entries.some((entry) => entry.key === key && entry.origin === origin)) {
        notifyClusterRemoved(key)
      }
    }
  })
  hub.on('Guests', (key, sequence, guests) => {
    const previous = guestBatches.get(key)
    guestBatches.set(key, {
      sequence,
      guests: previous?.sequence === sequence ? [...previous.guests, ...guests] : guests,
    })
  })
  hub.on('Snapshot', (view, sequence) => {
    resyncRequested = false
    if (signal.aborted) {
      return
    }
    const batch = guestBatches.get(view.key)
    guestBatches.delete(view.key)
    const guests = batch?.sequence === sequence ? [...batch.guests, ...view.guests] : view.guests
    const cluster = clusterFromView({ ...view, guests }, sequence)
    // The key was reused for a different cluster while this page was disconnected.
    const previous = instances.get(cluster.key)
    if (previous !== undefined && previous !== cluster.header.instance) {
      notifyClusterRemoved(cluster.key)
    }
    accept(cluster)
  })
  hub.on('Delta', (key, sequence, delta) => {
    const current = useClusterStore.getState().clusters[key]
    if (current && sequence <= current.sequence) {
      return
    }
    if (current && sequence === current.sequence + 1) {
      accept(applyDelta(current, delta, sequence))
    } else {
      resync()
    }
  })
  hub.on('Heartbeat', (key, sequence, _serverTime, unreachableSince) => {
    const current = useClusterStore.getState().clusters[key]
    if (!current) {
      return resync()
    }
    // A delta can arrive after its heartbeat, so only a second heartbeat that is ahead indicates a lost delta.
    if (sequence > current.sequence && laggingAt.get(key) === current.sequence) {
      resync()
    }
    if (sequence > current.sequence) {
      laggingAt.set(key, current.sequence)
    } else {
      laggingAt.delete(key)
    }
    markClusterUpdated(key)
    if (current.header.unreachableSince !== unreachableSince) {
      setCluster({ ...current, header: { ...current.header, unreachableSince } })
    }
  })
  hub.on('TaskProgress', (key, upid, percent, line) => setTaskProgress(key, upid, { percent, line }))
  hub.on('Failed', (_code, message) => {
    resyncRequested = false
    useConnectionStore.setState({ error: message })
  })

  await hub.maintainConnection(signal, {
    beforeConnect,
    onConnected: () => {
      resyncRequested = false
      useConnectionStore.setState({
        status: 'connected',
        attempt: 0,
        lostAt: null,
        error: null,
        failure: null,
      })
    },
    onDisconnected: (attempt, failure) => {
      guestBatches.clear()
      useConnectionStore.setState(({ lostAt }) => ({
        status: 'reconnecting',
        attempt,
        failure,
        lostAt: lostAt ?? Date.now(),
      }))
    },
  })
  useConnectionStore.setState({ status: 'connecting', attempt: 0, lostAt: null, error: null, failure: null })
}
