import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { BootScreen } from './BootScreen.tsx'
import { setBootCheck, useBootStore } from './bootStore.ts'

// These tests cover how the user leaves the screen, not the checks.
vi.mock('./bootChecks.ts', async (original) => ({
  ...(await original<typeof import('./bootChecks.ts')>()),
  runBootChecks: async () => {},
}))

const isDashboardShown = () => screen.queryByText('Dashboard') !== null
const press = (key: string) => fireEvent.keyDown(document, { key })

beforeEach(() => {
  sessionStorage.clear()
  useBootStore.setState({ checks: [], finished: false })
})
afterEach(cleanup)

it('skips the checks on any key except modifiers and Tab', () => {
  render(<BootScreen>Dashboard</BootScreen>)
  for (const key of ['Shift', 'Control', 'Alt', 'Meta', 'Tab']) {
    press(key)
  }
  expect(isDashboardShown()).toBe(false)
  press('Enter')
  expect(isDashboardShown()).toBe(true)
})

it('runs only once per tab', () => {
  render(<BootScreen>Dashboard</BootScreen>)
  press('x')
  cleanup()
  useBootStore.setState({ finished: false })
  render(<BootScreen>Dashboard</BootScreen>)
  expect(isDashboardShown()).toBe(true)
})

it('continues after a failed check only with the button, which has the focus', () => {
  render(<BootScreen>Dashboard</BootScreen>)
  act(() =>
    setBootCheck({
      id: 'link',
      name: 'Live connection',
      state: 'bad',
      message: 'Not connected',
      durationMs: null,
    }),
  )
  press('Enter')
  fireEvent.pointerDown(screen.getByRole('main'))
  expect(isDashboardShown()).toBe(false)
  const button = screen.getByRole('button', { name: 'Continue anyway' })
  expect(document.activeElement).toBe(button)
  fireEvent.click(button)
  expect(isDashboardShown()).toBe(true)
})
