import { getSpending } from '../settings/models/api.ts'
import { sleep } from '../../lib/sleep.ts'
import { useChatStore } from '../chat/store.ts'
import { getSessionEpoch } from '../../lib/sessionEpoch.ts'
import { useEventStore } from '../activity/events/store.ts'
import { hasRole, isScopedUser, useSessionStore } from '../auth/store.ts'
import { useSpendStore } from './store.ts'

/** What others ask and what programs ask costs as well, and no event tells of that. */
const AGAIN = 60_000

export async function refreshSpending(): Promise<void> {
  const asker = getSessionEpoch()
  const { role, wall } = useSessionStore.getState()
  if (wall || isScopedUser() || !hasRole(role, 'operator')) {
    return
  }
  try {
    const now = await getSpending()
    if (getSessionEpoch() === asker) {
      useSpendStore.setState({ spend: now })
    }
  } catch {
    // What was known stays; the page of it says what is wrong.
  }
}

/** Keeps what was spent up to date: after each answer, when models or caps change, and once a minute. */
export async function subscribeToSpending(signal: AbortSignal): Promise<void> {
  const chats = useChatStore.subscribe(({ listVersion: listed }, before) => {
    if (listed !== before.listVersion) {
      void refreshSpending()
    }
  })
  const events = useEventStore.subscribe(({ latestEvents: fresh }, before) => {
    if (fresh !== before.latestEvents && fresh.some(({ type }) => /^(model|spend)\./.test(type))) {
      void refreshSpending()
    }
  })
  signal.addEventListener('abort', () => {
    chats()
    events()
  })
  while (!signal.aborted) {
    if (!document.hidden) {
      await refreshSpending()
    }
    await sleep(AGAIN, signal)
  }
}
