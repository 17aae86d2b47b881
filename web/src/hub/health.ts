import { clusterHealth } from '../api/monitoring.ts'
import { wait } from '../lib/wait.ts'
import { useClusters } from '../stores/clusters.ts'
import { epoch } from '../stores/epoch.ts'
import { useEvents } from '../stores/events.ts'
import { useHealthStore } from '../stores/health.ts'
import { useLink } from '../stores/link.ts'

const MIN_INTERVAL_MS = 1_000
/** No event announces the end of the first checks or a check that could not run. */
const POLL_INTERVAL_MS = 10_000
const RELEVANT_EVENT = /^(alert|incident|cluster|quorum|node|guest|storage)\./

export async function loadHealth(): Promise<void> {
  const session = epoch()
  const next = await clusterHealth()
    .then(({ items }) => ({
      all: Object.fromEntries(items.map((item) => [item.state.cluster, item])),
      failed: false,
    }))
    .catch(() => ({ all: useHealthStore.getState().all, failed: true }))
  if (epoch() === session && JSON.stringify(next) !== JSON.stringify(useHealthStore.getState())) {
    useHealthStore.setState(next)
  }
}

/** Changes when a cluster is added, removed or read for the first time. */
const clusterSignature = (): string =>
  Object.values(useClusters.getState().all)
    .map(({ key, header }) => `${key} ${header.observedAt !== null}`)
    .join()

/** Keeps the server's health state current until the signal fires. */
export async function followHealth(signal: AbortSignal): Promise<void> {
  let outdated = new AbortController()
  let signature = clusterSignature()
  const subscriptions = [
    useEvents.subscribe(({ fresh }, before) => {
      if (fresh !== before.fresh && fresh.some(({ type }) => RELEVANT_EVENT.test(type))) {
        outdated.abort()
      }
    }),
    useLink.subscribe(({ status }, before) => {
      if (status === 'connected' && before.status !== 'connected') {
        outdated.abort()
      }
    }),
    useClusters.subscribe(() => {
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
    await wait(MIN_INTERVAL_MS, signal)
    await wait(POLL_INTERVAL_MS - MIN_INTERVAL_MS, outdated.signal)
  }
  for (const unsubscribe of subscriptions) {
    unsubscribe()
  }
}
