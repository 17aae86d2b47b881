import { cleanup, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { buildGuest, buildClusterView } from '../../../../tests/support/clusterFixtures.ts'
import type { ChatToolLine, MetricsResponse } from '../../../contract/rest.gen.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { clusterFromView } from '../../clusters/clusterState.ts'
import { useMetricsStore } from '../../history/metricsStore.ts'
import { ToolCard } from './ToolCard.tsx'
import ToolChart from './ToolChart.tsx'

// Canvas is the browser's; what is said about the curve is ours.
vi.mock('../../../components/uplotChart.ts', () => ({ plot: () => ({ point: () => {}, show: () => {}, end: () => {} }) }))

const call = (args: object, change: Partial<ChatToolLine> = {}): ChatToolLine => ({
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
  ...change,
})

const record = (cluster: string, target: string, range: string, series: MetricsResponse['series']) =>
  mockFetch({
    [`GET /api/clusters/${cluster}/metrics/${target}?range=${range}`]: {
      status: 200,
      body: { cluster, target, range, stepSeconds: 60, source: 'proxmox', times: [60, 120], series },
    },
  })

beforeEach(() => {
  useMetricsStore.setState({ histories: {} })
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
])('the numbers that a call with %o looked at are drawn below it', async (args, cluster, target, range) => {
  record(cluster, target, range, { cpu: [0.25, 0.5], memory: [1, 2] })
  render(<ToolCard tool={call({ ...args, metric: 'cpu' })} progress={null} />)
  const curve = await screen.findByRole('slider')
  expect(curve.getAttribute('aria-valuetext')).toContain('CPU 50%')
  expect(screen.queryByText('Memory')).toBeNull()
})

it('a record without those numbers says so, and draws no zero', async () => {
  record('lab', 'guest/102', 'hour', { cpu: [0.25, 0.5] })
  render(<ToolCard tool={call({ target: 'nas', metric: 'memory' })} progress={null} />)
  await screen.findByText('Nothing recorded')
  expect(screen.queryByRole('slider')).toBeNull()
})

it('a call that failed has no chart', async () => {
  record('lab', 'guest/102', 'hour', { cpu: [0.25, 0.5] })
  const args = { target: 'nas', metric: 'cpu' }
  render(<ToolCard tool={call(args, { status: 'failed', isError: true })} progress={null} />)
  render(<ToolCard tool={call(args)} progress={null} />)
  expect(await screen.findAllByRole('slider')).toHaveLength(1)
})

it.each([
  { target: 'nobody', metric: 'cpu' },
  { target: 'nas', metric: 'mood' },
  { target: 'nas', metric: 'cpu', range: 'decade' },
  { target: 'nas', metric: 'cpu', cluster: 'gone' },
])('nothing is asked for or drawn of %o', (args) => {
  const asked = mockFetch({})
  expect(render(<ToolChart args={args} />).container.innerHTML).toBe('')
  expect(asked).toEqual([])
})
