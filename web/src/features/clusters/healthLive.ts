import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { sleep } from '../../lib/async/sleep.ts'
import { getSessionEpoch } from '../../lib/auth/sessionEpoch.ts'
import { useEventStore } from '../events/store.ts'
import { getClusterHealth } from './api.ts'
import { useHealthStore } from './healthStore.ts'
import { useClusterStore } from './store.ts'

const MIN_INTERVAL_MS = 1_000
/** No event announces the end of the first checks or a check that could not run. */
const POLL_INTERVAL_MS = 10_000
const RELEVANT_EVENT = /^(alert|incident|cluster|quorum|node|guest|storage)\./

export async function loadHealth(): Promise<void> {
  const session = getSessionEpoch()
  const next = await getClusterHealth()
    .then(({ items }) => ({
      all: Object.fromEntries(items.map((item) => [item.state.cluster, item])),
      failed: false,
    }))
    .catch(() => ({ all: useHealthStore.getState().all, failed: true }))
  if (getSessionEpoch() === session && JSON.stringify(next) !== JSON.stringify(useHealthStore.getState())) {
    useHealthStore.setState(next)
  }
}

/** Changes when a cluster is added, removed or read for the first time. */
const clusterSignature = (): string =>
  Object.values(useClusterStore.getState().clusters)
    .map(({ key, header }) => `${key} ${header.observedAt !== null}`)
    .join()

/** Keeps the server's health state current until the signal fires. */
export async function subscribeToHealth(signal: AbortSignal): Promise<void> {
  let outdated = new AbortController()
  let signature = clusterSignature()
  const subscriptions = [
    useEventStore.subscribe(({ latestEvents }, previous) => {
      if (
        latestEvents !== previous.latestEvents &&
        latestEvents.some(({ type }) => RELEVANT_EVENT.test(type))
      ) {
        outdated.abort()
      }
    }),
    useConnectionStore.subscribe(({ status }, previous) => {
      if (status === 'connected' && previous.status !== 'connected') {
        outdated.abort()
      }
    }),
    useClusterStore.subscribe(() => {
      const next = clusterSignature()
      if (next !== signature) {
        signature = next
        outdated.abort()
      }
    }),
  ]
  signal.addEventListener('abort', () => outdated.abort())
  while (!signal.aborted) {
    outdated = new AbortController()
    await loadHealth()
    await sleep(MIN_INTERVAL_MS, signal)
    await sleep(POLL_INTERVAL_MS - MIN_INTERVAL_MS, outdated.signal)
  }
  for (const unsubscribe of subscriptions) {
    unsubscribe()
  }
}
