import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { queryClient } from '../../lib/api/queryClient.ts'
import { sleep } from '../../lib/async/sleep.ts'
import { useHealthStore } from '../clusters/healthStore.ts'
import { useEventStore } from '../events/store.ts'
import { PROBLEMS_KEY } from './useProblems.ts'

const MIN_INTERVAL_MS = 1_000
/** Retries a failed request, and notices a silence that has ended. */
const POLL_INTERVAL_MS = 30_000
const RELEVANT_EVENT = /^(alert|incident|approval)\./

export async function refreshProblems(): Promise<void> {
  const queryKey = [PROBLEMS_KEY]
  // The response to a running request can be older than the change, and a first request cannot be restarted.
  await queryClient.refetchQueries({ queryKey, fetchStatus: 'fetching' }, { cancelRefetch: false })
  await queryClient.invalidateQueries({ queryKey })
}

/** Keeps all problem queries current until the signal fires. */
export async function subscribeToProblems(signal: AbortSignal): Promise<void> {
  let outdated = new AbortController()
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
    useHealthStore.subscribe(() => outdated.abort()),
  ]
  signal.addEventListener('abort', () => outdated.abort())
  await sleep(POLL_INTERVAL_MS, outdated.signal)
  while (!signal.aborted) {
    outdated = new AbortController()
    await refreshProblems()
    await sleep(MIN_INTERVAL_MS, signal)
    await sleep(POLL_INTERVAL_MS - MIN_INTERVAL_MS, outdated.signal)
  }
  for (const unsubscribe of subscriptions) {
    unsubscribe()
  }
}
