import { anySignal } from '../../lib/anySignal.ts'
import { waitForAudioUnlock } from './speechPlayer.ts'
import { waitForState } from '../../lib/waitForState.ts'
import { useVoicePreferences } from './store.ts'

const LOCK = 'jarvis-alerts-aloud'

type Tell = (mine: boolean) => void

/** Fires when alerts are to be read aloud no more. */
let over: AbortSignal = AbortSignal.abort()

/** Tells whether this page is the one that reads alerts aloud: of all that a browser has open one does, and only one that
 * can be heard. */
export async function watchSpokenAlertsLock(signal: AbortSignal, tell: Tell): Promise<void> {
  while (await waitForState(useVoicePreferences, ({ alerts }) => alerts, signal)) {
    const off = new AbortController()
    over = anySignal(signal, off.signal)
    void waitForState(useVoicePreferences, ({ alerts }) => !alerts, signal).then(() => off.abort())
    await waitForAudioUnlock(over)
    while (!over.aborted) {
      await own({ signal: over }, tell)
    }
  }
}

/** They wait for whoever speaks, so it is the page in which somebody does that has to read them. */
export function claimSpokenAlertsLock(tell: Tell): void {
  if (!over.aborted && navigator.locks) {
    void own({ steal: true }, tell)
  }
}

/** Reads them aloud until another page does. */
async function own(how: LockOptions, tell: Tell): Promise<void> {
  const ends = over
  const lost = new AbortController()
  const read = async () => {
    if (ends.aborted) {
      return
    }
    tell(true)
    await waitForState(useVoicePreferences, () => false, anySignal(ends, lost.signal))
  }
  // Browsers have locks only for pages that came safely, and refuse them to some: each such page reads by itself.
  await (navigator.locks?.request(LOCK, how, read) ?? read()).catch((problem: unknown) =>
    problem instanceof DOMException && problem.name === 'AbortError' ? undefined : read(),
  )
  lost.abort()
  tell(false)
}
