import { cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildGuest } from '../../../../tests/support/clusterFixtures.ts'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import type { ClusterOrigin } from '../../../contract/hubs.gen.ts'
import { clusterFromView } from '../../../features/clusters/clusterState.ts'
import { setCluster, useClusterStore } from '../../../features/clusters/store.ts'
import { navigate } from '../../../lib/routing/navigation.ts'
import { SetupComplete } from './SetupComplete.tsx'

const listing = (key: string, origin: ClusterOrigin, paused = false) => ({ key, name: key, origin, paused })
const STOP = 'Stop demo'
const path = () => location.pathname

beforeEach(() => {
  navigate('/setup/done')
  setCluster(clusterFromView(buildClusterView('lab', [buildGuest(100)]), 1))
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
  useClusterStore.setState({ clusters: {} })
})

it('opens the real cluster instead of the demo, and stays after an error', async () => {
  mockFetch({
    'GET /api/clusters': { status: 200, body: [listing('demo', 'configuration'), listing('lab', 'added')] },
    'POST /api/setup/finish': [problemResponse(500, 'BROKEN', 'The disk is full.'), { status: 204 }],
  })
  renderWithProviders(<SetupComplete onBack={() => {}} />)
  await screen.findByRole('button', { name: STOP })
  fireEvent.click(screen.getByRole('button', { name: 'Open dashboard' }))
  expect((await screen.findByRole('alert')).textContent).toContain('The disk is full')
  expect(path()).toBe('/setup/done')
  fireEvent.click(screen.getByRole('button', { name: 'Open dashboard' }))
  await vi.waitFor(() => expect(path()).toBe('/c/lab'))
})

it('pauses a configured demo, which cannot be removed', async () => {
  const lab = listing('lab', 'added')
  const requests = mockFetch({
    'GET /api/clusters': [
      { status: 200, body: [listing('demo', 'configuration'), lab] },
      { status: 200, body: [listing('demo', 'configuration', true), lab] },
    ],
    'DELETE /api/clusters/demo': problemResponse(
      409,
      'CLUSTER_CONFIGURED',
      'It comes from the configuration.',
    ),
    'PATCH /api/clusters/demo': { status: 200, body: {} },
  })
  renderWithProviders(<SetupComplete onBack={() => {}} />)
  fireEvent.click(await screen.findByRole('button', { name: STOP }))
  await vi.waitFor(() => expect(screen.queryByRole('button', { name: STOP })).toBeNull())
  expect(requests.find(({ method }) => method === 'PATCH')?.body).toEqual({ paused: true })
})

it('does not offer to stop the demo when it is the only cluster', async () => {
  const requests = mockFetch({ 'GET /api/clusters': { status: 200, body: [listing('demo', 'demo')] } })
  renderWithProviders(<SetupComplete onBack={() => {}} />)
  await vi.waitFor(() => expect(requests).toHaveLength(1))
  await screen.findByRole('button', { name: 'Open dashboard' })
  expect(screen.queryByRole('button', { name: STOP })).toBeNull()
})
