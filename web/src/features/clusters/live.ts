import { MessagePackHubProtocol } from '@microsoft/signalr-protocol-msgpack'
import type { ClusterClient, ClusterHub, GuestView } from '../../contract/hubs.gen.ts'
import { retainClusters, markClusterUpdated, setCluster, useClusterStore } from './store.ts'
import { useClusterListStore } from './clusterListStore.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { applyDelta, type Cluster, clusterFromView } from './clusterState.ts'
import { setTaskProgress } from '../activity/tasks/progressStore.ts'
import { recordTrendSample } from './trendStore.ts'
import { createHubClient } from '../../lib/realtime.ts'
import { clearClusterData } from '../../app/resetStores.ts'

export async function subscribeToClusters(
  signal: AbortSignal,
  ready: (refused: boolean) => Promise<boolean>,
): Promise<void> {
  const hub = createHubClient<ClusterHub, ClusterClient>('/hubs/cluster', new MessagePackHubProtocol())
  const behind = new Map<string, number>()
  /** Which cluster was last seen under each key, be it gone or not read anew yet. */
  const known = new Map<string, string>()
  /** The first guests of a large cluster whose snapshot is still under way. */
  const early = new Map<string, { readonly sequence: number; readonly guests: readonly GuestView[] }>()
  let asked = false

  const accept = (cluster: Cluster) => {
    if (signal.aborted) {
      return
    }
    known.set(cluster.key, cluster.header.instance)
    setCluster(cluster)
    markClusterUpdated(cluster.key)
    recordTrendSample(cluster)
  }
  const resync = () => {
    if (asked) {
      return
    }
    asked = true
    hub.invoke('Resync').catch(() => {
      asked = false
    })
  }

  hub.on('Clusters', (entries) => {
    if (signal.aborted) {
      return
    }
    const before = useClusterListStore.getState().list ?? []
    useClusterListStore.setState({ list: entries })
    retainClusters(new Set(entries.map(({ key }) => key)))
    for (const { key, origin } of before) {
      if (!entries.some((entry) => entry.key === key && entry.origin === origin)) {
        clearClusterData(key)
      }
    }
  })
  hub.on('Guests', (key, sequence, guests) => {
    const before = early.get(key)
    early.set(key, {
      sequence,
      guests: before?.sequence === sequence ? [...before.guests, ...guests] : guests,
    })
  })
  hub.on('Snapshot', (view, sequence) => {
    asked = false
    if (signal.aborted) {
      return
    }
    const told = early.get(view.key)
    early.delete(view.key)
    const guests = told?.sequence === sequence ? [...told.guests, ...view.guests] : view.guests
    const cluster = clusterFromView({ ...view, guests }, sequence)
    // Removed and added again while nobody here was told.
    const before = known.get(cluster.key)
    if (before !== undefined && before !== cluster.header.instance) {
      clearClusterData(cluster.key)
    }
    accept(cluster)
  })
  hub.on('Delta', (key, sequence, delta) => {
    const old = useClusterStore.getState().clusters[key]
    if (old && sequence <= old.sequence) {
      return
    }
    if (old && sequence === old.sequence + 1) {
      accept(applyDelta(old, delta, sequence))
    } else {
      resync()
    }
  })
  hub.on('Heartbeat', (key, sequence, _serverTime, blindSince) => {
    const old = useClusterStore.getState().clusters[key]
    if (!old) {
      return resync()
    }
    // A delta may be under way behind its heartbeat: only a second one ahead of us means a loss.
    if (sequence > old.sequence && behind.get(key) === old.sequence) {
      resync()
    }
    if (sequence > old.sequence) {
      behind.set(key, old.sequence)
    } else {
      behind.delete(key)
    }
    markClusterUpdated(key)
    if (old.header.blindSince !== blindSince) {
      setCluster({ ...old, header: { ...old.header, blindSince } })
    }
  })
  hub.on('TaskProgress', (key, upid, percent, line) => setTaskProgress(key, upid, { percent, line }))
  hub.on('Failed', (_code, message) => {
    asked = false
    useConnectionStore.setState({ error: message })
  })

  await hub.keepConnected(signal, {
    beforeConnect: ready,
    onConnected: () => {
      asked = false
      useConnectionStore.setState({ status: 'connected', attempt: 0, lostAt: null, error: null })
    },
    onDisconnected: (attempt) => {
      early.clear()
      useConnectionStore.setState(({ lostAt }) => ({ status: 'reconnecting', attempt, lostAt: lostAt ?? Date.now() }))
    },
  })
  useConnectionStore.setState({ status: 'connecting', attempt: 0, lostAt: null, error: null })
}
