import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildGuest, buildNode } from '../../../tests/support/clusterFixtures.ts'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { runTool } from '../actions/runs/runTool.ts'
import { useSessionStore } from '../auth/store.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { setCluster } from '../clusters/store.ts'
import { PendingTab } from './PendingTab.tsx'

vi.mock('../actions/runs/runTool.ts', () => ({ runTool: vi.fn(async () => {}) }))

const ok = (body: unknown) => ({ status: 200, body })
const check = (vmid: number, total: number | null, security: number | null, error: string | null = null) => ({
  vmid,
  total,
  security,
  error,
  checkedAt: '2026-01-31T12:00:00Z',
})
const getNames = () => screen.getAllByRole('rowheader').map((cell) => cell.textContent)
const getFigures = () =>
  within(screen.getByRole('list', { name: 'Key figures' }))
    .getAllByRole('listitem')
    .map((figure) => figure.textContent?.trim())

beforeEach(async () => {
  const guests = Array.from({ length: 200 }, (_, index) => buildGuest(100 + index))
  const nodes = [buildNode('pve1'), buildNode('pve2', { status: 'offline' })]
  setCluster(clusterFromView(buildClusterView('lab', guests, { nodes }), 1))
  useSessionStore.setState({ role: 'admin' })
  useConnectionStore.setState({ status: 'connected' })
  mockFetch({
    'POST /api/tools/execute': ok({ outcome: 'completed', result: { total: 7, likelySecurity: 2 } }),
    'GET /api/clusters/lab/pending-guest-updates': ok({
      items: [check(100, 0, 0), check(101, null, null, 'No agent.'), check(250, 3, 0), check(299, 5, 1)],
    }),
  })
  renderWithProviders(<PendingTab cluster="lab" />, { path: '/c/lab/updates' })
  await screen.findByText('15 packages')
})
afterEach(() => vi.unstubAllGlobals())

it('lists the urgent rows first, and counts a failed check as not checked', () => {
  expect(getFigures()).toEqual([
    'Need updates 3 15 packages',
    'Need security updates 2 3 packages',
    'Up to date 1 of 202',
    'Not checked 198 of which 1 not running',
  ])
  expect(getNames()).toHaveLength(30)
  expect(getNames().slice(0, 5)).toEqual([
    'pve1',
    'pve2',
    'guest-299 (299)',
    'guest-250 (250)',
    'guest-101 (101)',
  ])
  expect(screen.getByText('Cannot check').parentElement?.textContent).toContain('No agent.')
  expect(screen.getByText('Show all 202')).toBeTruthy()
})

it('searches and filters all rows, also those that are not shown', () => {
  fireEvent.change(screen.getByLabelText('Status'), { target: { value: 'pending' } })
  expect(getNames()).toEqual(['pve1', 'guest-299 (299)', 'guest-250 (250)'])
  fireEvent.change(screen.getByLabelText('Status'), { target: { value: '' } })
  fireEvent.change(screen.getByLabelText('Search updates'), { target: { value: 'PVE1 277' } })
  expect(getNames()).toEqual(['guest-277 (277)'])
})

it('checks the guests in one call, and each node that is online', async () => {
  fireEvent.click(screen.getByText('Check all'))
  expect(screen.getByText('Checked 0 of 1 node.')).toBeTruthy()
  await screen.findByText('Check all')
  await waitFor(() => expect(runTool).toHaveBeenCalledTimes(2))
  expect(vi.mocked(runTool).mock.calls.map(([{ tool, args }]) => [tool, args])).toEqual([
    ['check_all_guests', { cluster: 'lab' }],
    ['refresh_updates', { cluster: 'lab', node: 'pve1' }],
  ])
})
