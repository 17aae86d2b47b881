import type RFB from '@novnc/novnc'
import { sleep } from '../../lib/async/sleep.ts'

export const MAX_PASTE_LENGTH = 2_000

// An emulated keyboard has a small buffer and drops keys that arrive too fast.
const KEY_INTERVAL_MS = 25
const LEFT_SHIFT = 0xffe1
const CONTROL_KEYSYMS: Readonly<Record<string, number>> = { '\n': 0xff0d, '\t': 0xff09 }

// QEMU maps a key symbol to a key without its modifiers, so Shift has to be held as on a US keyboard.
const NEEDS_SHIFT = /[A-Z~!@#$%^&*()_+{}|:"<>?]/

/** Returns why the text cannot be typed, or null if it can. */
export function validatePaste(text: string): string | null {
  if (text.length > MAX_PASTE_LENGTH) {
    return `The text is longer than ${MAX_PASTE_LENGTH.toLocaleString('en-US')} characters.`
  }
  const unsupported = /[^ -~\t\r\n]/u.exec(text)
  return unsupported ? `Cannot type "${unsupported[0]}": it is not on a US keyboard.` : null
}

/** Types text that passed `validatePaste`, one key at a time, until it ends or `signal` aborts. */
export async function typeText(
  viewer: Pick<RFB, 'sendKey'>,
  text: string,
  signal: AbortSignal,
): Promise<void> {
  for (const character of text.replace(/\r\n?/g, '\n')) {
    if (signal.aborted) {
      return
    }
    const needsShift = NEEDS_SHIFT.test(character)
    if (needsShift) {
      viewer.sendKey(LEFT_SHIFT, null, true)
    }
    viewer.sendKey(CONTROL_KEYSYMS[character] ?? character.charCodeAt(0), null)
    if (needsShift) {
      viewer.sendKey(LEFT_SHIFT, null, false)
    }
    await sleep(KEY_INTERVAL_MS, signal)
  }
}
