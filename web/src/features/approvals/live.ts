import { getApprovals, getKillSwitch } from '../actions/api.ts'
import { getBreakGlassSessions } from '../settings/safety/api.ts'
import { sleep } from '../../lib/sleep.ts'
import { getSessionEpoch } from '../../lib/sessionEpoch.ts'
import { useEventStore } from '../activity/events/store.ts'
import { useGateStore } from './store.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { hasRole, useSessionStore } from '../auth/store.ts'
import { refusalOf } from '../../hooks/useAnswer.ts'

const AGAIN = 10_000

let reading = false
let wanted = false

/** Reads who waits, the kill switch and who broke the glass; asked for while it does so, it reads once more after it. */
export async function refreshGateState(): Promise<void> {
  wanted = true
  if (reading) {
    return
  }
  reading = true
  try {
    while (wanted) {
      wanted = false
      await readOnce()
    }
  } finally {
    reading = false
  }
}

async function readOnce(): Promise<void> {
  const asker = getSessionEpoch()
  const { role, wall } = useSessionStore.getState()
  const decides = !wall && hasRole(role, 'operator')
  try {
    const [kill, waiting, glasses] = await Promise.all([
      getKillSwitch(),
      decides ? getApprovals() : null,
      // Asked of the accounts as well: those who wait must be seen also when these cannot be read.
      getBreakGlassSessions().catch(() => useGateStore.getState().breakGlassSessions),
    ])
    if (getSessionEpoch() === asker) {
      useGateStore.setState({ killSwitch: kill, pendingApprovals: waiting, breakGlassSessions: glasses, error: null })
    }
  } catch (problem) {
    if (getSessionEpoch() === asker) {
      useGateStore.setState({ error: refusalOf(problem).words })
    }
  }
}

const concerns = (type: string) => /^(approval|run|safety)\./.test(type)

/** Keeps what the gate says up to date: by the events that tell of it, and anew with each connection. */
export async function subscribeToGate(signal: AbortSignal): Promise<void> {
  const events = useEventStore.subscribe(({ latestEvents: fresh }, before) => {
    if (fresh !== before.latestEvents && fresh.some(({ type }) => concerns(type))) {
      void refreshGateState()
    }
  })
  const link = useConnectionStore.subscribe(({ status }, before) => {
    if (status === 'connected' && before.status !== 'connected') {
      void refreshGateState()
    }
  })
  signal.addEventListener('abort', () => {
    events()
    link()
  })
  await refreshGateState()
  while (!signal.aborted) {
    await sleep(AGAIN, signal)
    const { error: trouble, breakGlassSessions: glasses } = useGateStore.getState()
    // A session that ends takes its broken glass with it, and no event tells of that.
    if (!signal.aborted && (trouble !== null || glasses.length > 0)) {
      await refreshGateState()
    }
  }
}
