import { cleanup, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildGuest } from '../../../../tests/support/clusterFixtures.ts'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import type { ChatToolLine, MetricsResponse } from '../../../contract/rest.gen.ts'
import { clusterFromView } from '../../clusters/clusterState.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { ToolCard } from './ToolCard.tsx'
import ToolChart from './ToolChart.tsx'

// happy-dom has no canvas. The tests check the accessible description.
vi.mock('../../../components/charts/uplotChart.ts', () => ({
  createChart: () => new Proxy({}, { get: () => () => {} }),
}))

const buildCall = (args: object, overrides: Partial<ChatToolLine> = {}): ChatToolLine => ({
  callId: 'c1',
  name: 'get_metrics_history',
  args,
  tier: 'green',
  status: 'completed',
  verdict: 'ALLOW',
  isError: false,
  summary: null,
  auditId: 'a1',
  approvalId: null,
  milliseconds: 12,
  verification: null,
  ...overrides,
})

const mockMetrics = (cluster: string, target: string, range: string, series: MetricsResponse['series']) =>
  mockFetch({
    [`GET /api/clusters/${cluster}/metrics/${target}?range=${range}`]: {
      status: 200,
      body: { cluster, target, range, stepSeconds: 60, source: 'proxmox', times: [60, 120], series },
    },
  })

beforeEach(() => {
  useClusterStore.setState({
    clusters: {
      lab: clusterFromView(buildClusterView('lab', [buildGuest(102, { name: 'nas' })]), 1),
      shed: clusterFromView(buildClusterView('shed', [buildGuest(205, { name: 'nas' })]), 1),
    },
  })
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it.each([
  [{ target: 'guest/102', range: 'day' }, 'lab', 'guest/102', 'day'],
  [{ target: 'nas', cluster: 'shed' }, 'shed', 'guest/205', 'hour'],
  [{ target: 'pve2', range: 'week' }, 'lab', 'node/pve2', 'week'],
])('charts the metric of a call with %o', async (args, cluster, target, range) => {
  mockMetrics(cluster, target, range, { cpu: [0.25, 0.5], memory: [1, 2] })
  renderWithProviders(<ToolCard tool={buildCall({ ...args, metric: 'cpu' })} progress={null} />)
  const chart = await screen.findByRole('slider', { name: /^CPU/ })
  expect(chart.getAttribute('aria-valuetext')).toContain('CPU 50%')
  expect(screen.queryByText('Memory')).toBeNull()
})

it('shows no data instead of zero for a missing series', async () => {
  mockMetrics('lab', 'guest/102', 'hour', { cpu: [0.25, 0.5] })
  renderWithProviders(<ToolCard tool={buildCall({ target: 'nas', metric: 'memory' })} progress={null} />)
  await screen.findByText('No data for this time range')
  expect(screen.queryByRole('slider')).toBeNull()
})

it('shows no chart for a failed call', async () => {
  mockMetrics('lab', 'guest/102', 'hour', { cpu: [0.25, 0.5] })
  const args = { target: 'nas', metric: 'cpu' }
  renderWithProviders(
    <ToolCard tool={buildCall(args, { status: 'failed', isError: true })} progress={null} />,
  )
  renderWithProviders(<ToolCard tool={buildCall(args)} progress={null} />)
  expect(await screen.findAllByRole('slider')).toHaveLength(1)
})

it.each([
  { target: 'missing', metric: 'cpu' },
  { target: 'nas', metric: 'mood' },
  { target: 'nas', metric: 'cpu', range: 'decade' },
  { target: 'nas', metric: 'cpu', cluster: 'gone' },
])('loads and renders nothing for %o', (args) => {
  const requests = mockFetch({})
  expect(renderWithProviders(<ToolChart args={args} />).container.innerHTML).toBe('')
  expect(requests).toEqual([])
})
