import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { setBootCheck, useBootStore } from './bootStore.ts'
import { BootScreen } from './BootScreen.tsx'

// What is looked at is a matter of its own; here it is how one gets past.
vi.mock('./bootChecks.ts', async (original) => ({
  ...(await original<typeof import('./bootChecks.ts')>()),
  boot: async () => {},
}))

const shown = () => screen.queryByText('The screen') !== null
const press = (key: string) => fireEvent.keyDown(document, { key })

beforeEach(() => {
  sessionStorage.clear()
  useBootStore.setState({ checks: [], finished: false })
})
afterEach(cleanup)

it('any key that says something leads on, one that only holds or moves does not', () => {
  render(<BootScreen>The screen</BootScreen>)
  for (const key of ['Shift', 'Control', 'Alt', 'Meta', 'Tab']) {
    press(key)
  }
  expect(shown()).toBe(false)
  press('Enter')
  expect(shown()).toBe(true)
})

it('once is enough for a tab', () => {
  render(<BootScreen>The screen</BootScreen>)
  press('x')
  cleanup()
  useBootStore.setState({ finished: false })
  render(<BootScreen>The screen</BootScreen>)
  expect(shown()).toBe(true)
})

it('trouble has to be read: no key, but the button alone leads on, and it has the focus', () => {
  render(<BootScreen>The screen</BootScreen>)
  act(() => setBootCheck({ id: 'link', name: 'Live connection', state: 'bad', message: 'is not up', durationMs: null }))
  press('Enter')
  fireEvent.pointerDown(screen.getByRole('main'))
  expect(shown()).toBe(false)
  const way = screen.getByRole('button', { name: 'Continue anyway' })
  expect(document.activeElement).toBe(way)
  fireEvent.click(way)
  expect(shown()).toBe(true)
})
