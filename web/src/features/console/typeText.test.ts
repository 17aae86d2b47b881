import { describe, expect, it, vi } from 'vitest'
import { MAX_PASTE_LENGTH, typeText, validatePaste } from './typeText.ts'

describe('typeText', () => {
  it('holds Shift where a US keyboard needs it and presses Enter once per line break', async () => {
    const sendKey = vi.fn()
    await typeText({ sendKey }, 'a!\r\n', new AbortController().signal)
    expect(sendKey.mock.calls).toEqual([
      [0x61, null],
      [0xffe1, null, true],
      [0x21, null],
      [0xffe1, null, false],
      [0xff0d, null],
    ])
  })

  it('stops when it is cancelled', async () => {
    const controller = new AbortController()
    const sendKey = vi.fn(() => controller.abort())
    await typeText({ sendKey }, 'abc', controller.signal)
    expect(sendKey).toHaveBeenCalledTimes(1)
  })
})

describe('validatePaste', () => {
  it('accepts ASCII up to the limit and names a character that cannot be typed', () => {
    expect(validatePaste('ls -l\t~\n')).toBeNull()
    expect(validatePaste('x'.repeat(MAX_PASTE_LENGTH))).toBeNull()
    expect(validatePaste('x'.repeat(MAX_PASTE_LENGTH + 1))).toBe('The text is longer than 2,000 characters.')
    expect(validatePaste('naïve')).toBe('Cannot type "ï": it is not on a US keyboard.')
  })
})
