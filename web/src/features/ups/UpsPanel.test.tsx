import { cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { UpsStatus } from '../../contract/rest.gen.ts'
import { useSessionStore } from '../auth/store.ts'
import { UpsHistoryPanels, UpsPanel } from './UpsPanel.tsx'

const AT = '2026-06-01T12:00:00Z'

const listOf = (changes: Partial<UpsStatus>) => ({
  status: 200,
  body: {
    items: [
      {
        key: 'demo',
        name: 'Rack UPS',
        state: 'online',
        since: AT,
        cluster: 'lab',
        nodes: [],
        lastContactAt: AT,
        lastKnownState: null,
        onBatterySince: null,
        error: null,
        chargePercent: 100,
        runtimeSeconds: null,
        loadPercent: 20,
        watts: null,
        inputVolts: null,
        model: null,
        ...changes,
      },
    ],
  },
})

const history = {
  'GET /api/ups/demo/history?hours=1': {
    status: 200,
    body: { times: [], chargePercent: [], runtimeSeconds: [], loadPercent: [], watts: [], powerCuts: [] },
  },
}

beforeEach(() => useSessionStore.setState({ role: 'admin' }))
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('shows lost contact as its own state, without readings', async () => {
  mockFetch({
    'GET /api/ups': listOf({ state: 'noContact', lastKnownState: 'onBattery', error: 'No current data.' }),
  })
  renderWithProviders(<UpsPanel cluster="" />)
  expect(await screen.findByText('No contact')).toBeTruthy()
  expect(screen.getByText('No current data.')).toBeTruthy()
  expect(screen.queryByText('On battery')).toBeNull()
  expect(screen.queryByRole('img', { name: /^Battery/ })).toBeNull()
})

it('draws the charge and the threshold, and an unknown charge without a color', async () => {
  const reply = listOf({ state: 'onBattery', chargePercent: 38, runtimeSeconds: 540 })
  reply.body.items.push(...listOf({ key: 'other', chargePercent: null }).body.items)
  mockFetch({ 'GET /api/ups': reply })
  renderWithProviders(<UpsPanel cluster="lab" getShutdownPercent={({ key }) => (key === 'demo' ? 40 : 0)} />)
  const gauges = await screen.findAllByRole('img', { name: /^Battery/ })
  expect(gauges.map((gauge) => [gauge.getAttribute('aria-label'), gauge.dataset.tone])).toEqual([
    ['Battery: 38%, 9m runtime, shutdown at 40%', 'bad'],
    ['Battery: Unknown, Runtime unknown', 'unknown'],
  ])
})

it('starts a power cut in the demo', async () => {
  const requests = mockFetch({
    'GET /api/ups': [
      listOf({ simulated: true }),
      listOf({ simulated: true, state: 'onBattery', onBatterySince: AT, lowBattery: true }),
    ],
    'PUT /api/ups/demo/power': { status: 204 },
  })
  renderWithProviders(<UpsPanel cluster="lab" />)
  fireEvent.click(await screen.findByRole('button', { name: 'Simulate power cut' }))
  expect(await screen.findByRole('button', { name: 'Restore power' })).toBeTruthy()
  expect(screen.getByText('Low battery')).toBeTruthy()
  expect(requests.find(({ method }) => method === 'PUT')?.body).toEqual({ cut: true })
})

it('shows the history in a panel of its own', async () => {
  mockFetch({ ...history, 'GET /api/ups': listOf({}) })
  renderWithProviders(<UpsHistoryPanels cluster="lab" />)
  expect(await screen.findByText('No power cuts recorded in this time range')).toBeTruthy()
  expect(screen.getByRole('region', { name: 'History of Rack UPS' })).toBeTruthy()
})

it('leaves out the UPS of another cluster', async () => {
  mockFetch({ 'GET /api/ups': listOf({}) })
  renderWithProviders(<UpsPanel cluster="office" />)
  expect(await screen.findByText('No UPS connected')).toBeTruthy()
})
