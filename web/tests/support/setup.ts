import { expect, vi } from 'vitest'

/** The libraries' default of one second fails on a busy machine. This limit only catches hangs. */
const TIMEOUT = 20_000

const waitFor = vi.waitFor
vi.waitFor = (callback, options) =>
  waitFor(callback, typeof options === 'number' ? options : { timeout: TIMEOUT, ...options })

// Only component tests pay for loading React.
if (expect.getState().testPath?.endsWith('.tsx')) {
  const { configure } = await import('@testing-library/react')
  configure({ asyncUtilTimeout: TIMEOUT })
}
