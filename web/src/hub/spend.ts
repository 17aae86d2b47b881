import { spend } from '../api/models.ts'
import { wait } from '../lib/wait.ts'
import { useChats } from '../stores/chat.ts'
import { epoch } from '../stores/epoch.ts'
import { useEvents } from '../stores/events.ts'
import { mayAs, useSession } from '../stores/session.ts'
import { useSpend } from '../stores/spend.ts'

/** What others ask and what programs ask costs as well, and no event tells of that. */
const AGAIN = 60_000

export async function readSpend(): Promise<void> {
  const asker = epoch()
  const { role, wall } = useSession.getState()
  if (wall || !mayAs(role, 'operator')) {
    return
  }
  try {
    const now = await spend()
    if (epoch() === asker) {
      useSpend.setState({ spend: now })
    }
  } catch {
    // What was known stays; the page of it says what is wrong.
  }
}

/** Keeps what was spent up to date: after each answer, when models or caps change, and once a minute. */
export async function followSpend(signal: AbortSignal): Promise<void> {
  const chats = useChats.subscribe(({ listed }, before) => {
    if (listed !== before.listed) {
      void readSpend()
    }
  })
  const events = useEvents.subscribe(({ fresh }, before) => {
    if (fresh !== before.fresh && fresh.some(({ type }) => /^(model|spend)\./.test(type))) {
      void readSpend()
    }
  })
  signal.addEventListener('abort', () => {
    chats()
    events()
  })
  while (!signal.aborted) {
    if (!document.hidden) {
      await readSpend()
    }
    await wait(AGAIN, signal)
  }
}
