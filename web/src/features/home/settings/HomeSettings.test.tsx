import { act, cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { useSessionStore } from '../../auth/store.ts'
import HomeSettings from './HomeSettings.tsx'

const settingsResponse = (address: string | null, state: 'none' | 'connecting' | 'online', name: string) => ({
  status: 200,
  body: {
    address,
    unit: '°C',
    link: { state, since: '2026-06-01T12:00:00Z', reason: null, name, version: '', simulated: false },
    settings: {
      entities: [],
      domains: ['light'],
      leastTemperature: 10,
      mostTemperature: 26,
      presence: { on: true, keepDays: 30, node: null, cluster: null, people: [] },
    },
  },
})

beforeEach(() => {
  useSessionStore.setState({ role: 'admin' })
  sessionStorage.clear()
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

it('polls until Home Assistant is connected', async () => {
  const requests = mockFetch({
    'GET /api/home/settings': [
      settingsResponse('http://ha.lan/', 'connecting', 'ha.lan'),
      settingsResponse('http://ha.lan/', 'connecting', 'ha.lan'),
      settingsResponse('http://ha.lan/', 'online', 'My home'),
    ],
  })
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const advance = (milliseconds: number) => act(() => vi.advanceTimersByTimeAsync(milliseconds))
  renderWithProviders(<HomeSettings />)
  await advance(0)
  expect(await screen.findByText(/Connecting… ha.lan/)).toBeTruthy()
  await advance(1_000)
  expect(await screen.findByText(/Connecting… ha.lan/)).toBeTruthy()
  await advance(1_000)
  expect(await screen.findByText(/Connected. My home/)).toBeTruthy()
  expect(requests.length).toBe(3)
})

it('tests the saved connection and names the cause of a failure', async () => {
  mockFetch({
    'GET /api/home/settings': settingsResponse('http://ha.lan/', 'online', 'My home'),
    'POST /api/home/connection/test': problemResponse(
      422,
      'HOME_REFUSED',
      'Home Assistant rejected the token.',
    ),
  })
  renderWithProviders(<HomeSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Test Home Assistant' }))
  await screen.findByText('Home Assistant rejected the token.')
})

it('shows residents but no entities without Home Assistant', async () => {
  mockFetch({ 'GET /api/home/settings': settingsResponse(null, 'none', '') })
  renderWithProviders(<HomeSettings />)
  expect(await screen.findByRole('heading', { name: 'Residents' })).toBeTruthy()
  expect(screen.queryByRole('heading', { name: 'Exposed entities' })).toBeNull()
})
