import { anySignal } from '../../lib/async/anySignal.ts'
import { waitForState } from '../../lib/async/waitForState.ts'
import { waitForAudioUnlock } from './speechPlayer.ts'
import { useVoicePreferences } from './store.ts'

const LOCK_NAME = 'jarvis-alerts-aloud'

type OwnershipCallback = (isOwner: boolean) => void

/** Aborts when spoken alerts are turned off. */
let disabledSignal: AbortSignal = AbortSignal.abort()

/** Reports whether this tab reads alerts aloud. A lock selects one of the tabs that can play audio. */
export async function watchSpokenAlertsLock(
  signal: AbortSignal,
  onOwnershipChange: OwnershipCallback,
): Promise<void> {
  while (await waitForState(useVoicePreferences, ({ alerts }) => alerts, signal)) {
    const disabled = new AbortController()
    disabledSignal = anySignal(signal, disabled.signal)
    void waitForState(useVoicePreferences, ({ alerts }) => !alerts, signal).then(() => disabled.abort())
    await waitForAudioUnlock(disabledSignal)
    while (!disabledSignal.aborted) {
      await holdLock({ signal: disabledSignal }, onOwnershipChange)
    }
  }
}

/** Takes over the lock. Alerts wait while the user speaks, so the tab with the microphone must read them. */
export function claimSpokenAlertsLock(onOwnershipChange: OwnershipCallback): void {
  if (!disabledSignal.aborted && navigator.locks) {
    void holdLock({ steal: true }, onOwnershipChange)
  }
}

/** Reads alerts aloud until another tab takes the lock. */
async function holdLock(options: LockOptions, onOwnershipChange: OwnershipCallback): Promise<void> {
  const signal = disabledSignal
  const released = new AbortController()
  const hold = async () => {
    if (signal.aborted) {
      return
    }
    onOwnershipChange(true)
    await waitForState(useVoicePreferences, () => false, anySignal(signal, released.signal))
  }
  // Locks need a secure context and can be denied. Without them, every tab reads alerts.
  await (navigator.locks?.request(LOCK_NAME, options, hold) ?? hold()).catch((error: unknown) =>
    error instanceof DOMException && error.name === 'AbortError' ? undefined : hold(),
  )
  released.abort()
  onOwnershipChange(false)
}
