import { screen, waitFor, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildGuest, buildNode } from '../../../tests/support/clusterFixtures.ts'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { AccessScope, PowerSequence } from '../../contract/rest.gen.ts'
import { useSessionStore } from '../auth/store.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { setCluster } from '../clusters/store.ts'
import PowerNow from './PowerNow.tsx'
import { getSequenceStages } from './sequenceTimeline.ts'

const guests = [buildGuest(100, { status: 'stopped' }), buildGuest(101), buildGuest(102)]
const cluster = clusterFromView(buildClusterView('lab', guests), 1)
const ups = {
  key: 'rack',
  name: 'Rack UPS',
  cluster: 'lab',
  state: 'onBattery',
  chargePercent: 80,
  runtimeSeconds: 600,
}
const plan = { mode: 'armed', refusal: null, settings: { ups: 'rack', shutdownChargePercent: 40 } }

const buildSequence = (change: Partial<PowerSequence>) =>
  ({
    node: null,
    state: 'shuttingDown',
    step: 'stopGuests',
    guestStage: 1,
    isRunning: true,
    isAutomatic: true,
    nodes: [{ name: 'pve1' }, { name: 'pve2' }],
    guests: [1, 1, 3].map((stage, index) => ({
      ...guests[index],
      stage,
      wasRunning: true,
      servedStorages: [],
    })),
    startProblems: [],
    shutdownProblems: [],
    ...change,
  }) as PowerSequence

function show(upses: readonly object[], overview: object) {
  const requests = mockFetch({
    'GET /api/ups': { status: 200, body: { items: upses } },
    'GET /api/power?cluster=lab': { status: 200, body: { plan: null, sequences: [], ...overview } },
  })
  return { requests, ...renderWithProviders(<PowerNow cluster="lab" />) }
}

beforeEach(() => {
  useSessionStore.setState({ role: 'viewer', scope: null })
  setCluster(cluster)
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('shows nothing and does not poll without a UPS', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true })
  const { requests, container } = show([], {})
  await waitFor(() => expect(requests).toHaveLength(2))
  await vi.advanceTimersByTimeAsync(60_000)
  expect(requests).toHaveLength(2)
  expect(container.textContent).toBe('')
})

it('requests nothing for a user with a scope', () => {
  useSessionStore.setState({ scope: { nodes: [], pools: ['a'], tags: [] } as unknown as AccessScope })
  const { queryClient } = show([ups], {})
  expect(queryClient.getQueryCache().getAll()).toEqual([])
})

it.each([
  [plan, 'The power plan shuts down Lab at 40% charge, or on low battery.'],
  [
    { ...plan, isCutBridged: true, status: 'On mains power through 1 of 2 UPSes.' },
    'On mains power through 1 of 2 UPSes. No shutdown is needed.',
  ],
  [{ ...plan, mode: 'reportOnly' }, 'No power plan is armed. Shut down Lab before the battery is empty.'],
  [
    { ...plan, refusal: 'The kill switch is on.' },
    'The power plan cannot run. Shut down Lab before the battery is empty.',
  ],
])('says what happens next in a power cut', async (current, text) => {
  show([ups], { plan: current })
  expect(await screen.findByText(text)).toBeTruthy()
  expect(screen.getByRole('region', { name: 'Power cut: Rack UPS is on battery' })).toBeTruthy()
})

it('shows the stages of a shutdown, and names the only node', async () => {
  setCluster(clusterFromView(buildClusterView('lab', guests, { nodes: [buildNode('pve1')] }), 1))
  show([ups], { plan, sequences: [buildSequence({})] })
  const banner = await screen.findByRole('region', { name: 'Power cut: shutting down pve1…' })
  expect(within(banner).getByRole('listitem', { current: 'step' }).textContent).toBe(
    '2Stop 2 guests (running) 1 of 2 stopped',
  )
})

it.each<[Partial<PowerSequence>, string]>([
  [{ step: 'suspendHa', guestStage: null }, 'running waiting waiting waiting'],
  [{ guestStage: 3 }, 'done done running waiting'],
  [{ guestStage: 3, shutdownProblems: ['It did not stop.'] }, 'done failed running waiting'],
  [{ isRunning: false }, 'done failed waiting waiting'],
  [{ state: 'off', step: 'powerOff', isRunning: false }, 'done done done done'],
  [{ state: 'starting', step: 'startGuests', guestStage: 3 }, 'done running waiting waiting'],
  [{ state: 'starting', step: 'runChecks', startProblems: ['Could not start.'] }, 'done done failed running'],
])('marks the stages of %j', (change, states) => {
  const stages = getSequenceStages(buildSequence(change), cluster)
  expect(stages.map(({ state }) => state).join(' ')).toBe(states)
})
