import { queryClient } from '../../lib/api/queryClient.ts'
import { sleep } from '../../lib/async/sleep.ts'
import { getSessionEpoch } from '../../lib/auth/sessionEpoch.ts'
import { hasRole, isScopedUser, useSessionStore } from '../auth/store.ts'
import { useChatStore } from '../chat/store.ts'
import { useEventStore } from '../events/store.ts'
import { getSpending } from '../models/api.ts'
import { useSpendingStore } from './store.ts'

/** Other users and API clients also spend, and no event reports that. */
const REFRESH_INTERVAL_MS = 60_000

async function refreshSpending(): Promise<void> {
  const epoch = getSessionEpoch()
  const { role, wall } = useSessionStore.getState()
  if (wall || isScopedUser() || !hasRole(role, 'operator')) {
    return
  }
  try {
    const spend = await getSpending()
    if (getSessionEpoch() === epoch) {
      useSpendingStore.setState({ spend })
      queryClient.setQueryData(['spending'], spend)
    }
  } catch {
    // Keep the last value. The spending page reports errors itself.
  }
}

/** Refreshes spending after each answer, when models or caps change, and once a minute. */
export async function subscribeToSpending(signal: AbortSignal): Promise<void> {
  const unsubscribeFromChat = useChatStore.subscribe(({ listVersion }, previous) => {
    if (listVersion !== previous.listVersion) {
      void refreshSpending()
    }
  })
  const unsubscribeFromEvents = useEventStore.subscribe(({ latestEvents }, previous) => {
    if (
      latestEvents !== previous.latestEvents &&
      latestEvents.some(({ type }) => /^(model|spend)\./.test(type))
    ) {
      void refreshSpending()
    }
  })
  signal.addEventListener('abort', () => {
    unsubscribeFromChat()
    unsubscribeFromEvents()
  })
  while (!signal.aborted) {
    if (!document.hidden) {
      await refreshSpending()
    }
    await sleep(REFRESH_INTERVAL_MS, signal)
  }
}
