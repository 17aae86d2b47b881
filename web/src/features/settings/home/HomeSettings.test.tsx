import { act, cleanup, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { forgetAnswers } from '../../../hooks/answers.ts'
import { useSessionStore } from '../../auth/store.ts'
import HomeSettings from './HomeSettings.tsx'

const setup = (address: string | null, state: 'none' | 'connecting' | 'online', name: string) => ({
  status: 200,
  body: {
    address,
    unit: '°C',
    link: { state, since: '2026-06-01T12:00:00Z', why: null, name, version: '', simulated: false },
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
  forgetAnswers()
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

it('while Home Assistant is being asked it is looked again until it answers', async () => {
  const asked = mockFetch({
    'GET /api/home/settings': [
      setup('http://ha.lan/', 'connecting', 'ha.lan'),
      setup('http://ha.lan/', 'connecting', 'ha.lan'),
      setup('http://ha.lan/', 'online', 'Our house'),
    ],
  })
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const advance = (milliseconds: number) => act(() => vi.advanceTimersByTimeAsync(milliseconds))
  render(<HomeSettings />)
  await advance(0)
  expect(screen.getByText(/is being asked. ha.lan/)).toBeTruthy()
  await advance(1_000)
  expect(screen.getByText(/is being asked. ha.lan/)).toBeTruthy()
  await advance(1_000)
  expect(screen.getByText(/is followed. Our house/)).toBeTruthy()
  expect(asked.length).toBe(3)
})

it('who lives there is entered without a Home Assistant, and nothing of a house exposed', async () => {
  mockFetch({ 'GET /api/home/settings': setup(null, 'none', '') })
  render(<HomeSettings />)
  expect(await screen.findByRole('heading', { name: 'Who lives here' })).toBeTruthy()
  expect(screen.queryByRole('heading', { name: 'What is exposed' })).toBeNull()
})
