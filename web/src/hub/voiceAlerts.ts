import { either } from '../lib/either.ts'
import { audible } from '../lib/player.ts'
import { until } from '../lib/until.ts'
import { useVoiceChoices } from '../stores/voice.ts'

const LOCK = 'jarvis-alerts-aloud'

type Tell = (mine: boolean) => void

/** Fires when alerts are to be read aloud no more. */
let over: AbortSignal = AbortSignal.abort()

/** Tells whether this page is the one that reads alerts aloud: of all that a browser has open one does, and only one that
 * can be heard. */
export async function followAlerts(signal: AbortSignal, tell: Tell): Promise<void> {
  while (await until(useVoiceChoices, ({ alerts }) => alerts, signal)) {
    const off = new AbortController()
    over = either(signal, off.signal)
    void until(useVoiceChoices, ({ alerts }) => !alerts, signal).then(() => off.abort())
    await audible(over)
    while (!over.aborted) {
      await own({ signal: over }, tell)
    }
  }
}

/** They wait for whoever speaks, so it is the page in which somebody does that has to read them. */
export function claimAlerts(tell: Tell): void {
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
    await until(useVoiceChoices, () => false, either(ends, lost.signal))
  }
  // Browsers have locks only for pages that came safely, and refuse them to some: each such page reads by itself.
  await (navigator.locks?.request(LOCK, how, read) ?? read()).catch((problem: unknown) =>
    problem instanceof DOMException && problem.name === 'AbortError' ? undefined : read(),
  )
  lost.abort()
  tell(false)
}
