import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { describeError } from '../../lib/api/errors.ts'
import { sleep } from '../../lib/async/sleep.ts'
import { getSessionEpoch } from '../../lib/auth/sessionEpoch.ts'
import { hasRole, isScopedUser, useSessionStore } from '../auth/store.ts'
import { useEventStore } from '../events/store.ts'
import { getApprovals, getBreakGlassSessions, getKillSwitch } from './api.ts'
import { useGateStore } from './store.ts'

const POLL_MS = 10_000
/** A user with a scope does not receive the gate's events. */
const SCOPED_POLL_MS = 3_000

let isLoading = false
let isStale = false

/** Reloads approvals, the kill switch and break-glass sessions. A call during a reload causes one more. */
export async function refreshGateState(): Promise<void> {
  isStale = true
  if (isLoading) {
    return
  }
  isLoading = true
  try {
    while (isStale) {
      isStale = false
      await loadGateState()
    }
  } finally {
    isLoading = false
  }
}

async function loadGateState(): Promise<void> {
  const epoch = getSessionEpoch()
  const { role, wall } = useSessionStore.getState()
  const canApprove = !wall && hasRole(role, 'operator')
  try {
    const [killSwitch, pendingApprovals, breakGlassSessions] = await Promise.all([
      getKillSwitch(),
      canApprove ? getApprovals() : null,
      // This request also reads the account store. Approvals must stay visible when that fails.
      isScopedUser() ? [] : getBreakGlassSessions().catch(() => useGateStore.getState().breakGlassSessions),
    ])
    if (getSessionEpoch() === epoch) {
      useGateStore.setState({ killSwitch, pendingApprovals, breakGlassSessions, error: null })
    }
  } catch (error) {
    if (getSessionEpoch() === epoch) {
      useGateStore.setState({ error: describeError(error).message })
    }
  }
}

const isGateEvent = (type: string) => /^(approval|run|safety)\./.test(type)

/** Reloads the gate's state after each related event and each reconnect. */
export async function subscribeToGate(signal: AbortSignal): Promise<void> {
  const unsubscribeEvents = useEventStore.subscribe(({ latestEvents }, previous) => {
    if (latestEvents !== previous.latestEvents && latestEvents.some(({ type }) => isGateEvent(type))) {
      void refreshGateState()
    }
  })
  const unsubscribeConnection = useConnectionStore.subscribe(({ status }, previous) => {
    if (status === 'connected' && previous.status !== 'connected') {
      void refreshGateState()
    }
  })
  signal.addEventListener('abort', () => {
    unsubscribeEvents()
    unsubscribeConnection()
  })
  await refreshGateState()
  while (!signal.aborted) {
    await sleep(isScopedUser() ? SCOPED_POLL_MS : POLL_MS, signal)
    const { error, breakGlassSessions } = useGateStore.getState()
    // Break-glass ends with its sign-in session, which raises no event.
    if (!signal.aborted && (isScopedUser() || error !== null || breakGlassSessions.length > 0)) {
      await refreshGateState()
    }
  }
}
