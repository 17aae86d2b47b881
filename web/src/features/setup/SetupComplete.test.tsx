import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { buildGuest, buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import type { ClusterOrigin } from '../../contract/hubs.gen.ts'
import { forgetAnswers } from '../../hooks/answers.ts'
import { setCluster, useClusterStore } from '../clusters/store.ts'
import { useLocation } from '../../lib/navigation.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { SetupComplete } from './SetupComplete.tsx'

const listing = (key: string, origin: ClusterOrigin, paused = false) => ({ key, name: key, origin, paused })
const STOP = 'Stop watching the simulated cluster'
const path = () => useLocation.getState().path

beforeEach(() => {
  forgetAnswers()
  useLocation.setState({ path: '/setup/done' })
  setCluster(clusterFromView(buildClusterView('lab', [buildGuest(100)]), 1))
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
  useClusterStore.setState({ clusters: {} })
})

it('leads to the real cluster, not to the demo, and stays when that is refused', async () => {
  mockFetch({
    'GET /api/clusters': { status: 200, body: [listing('demo', 'configuration'), listing('lab', 'added')] },
    'POST /api/setup/finish': [problemResponse(500, 'BROKEN', 'The disk is full.'), { status: 204 }],
  })
  render(<SetupComplete onBack={() => {}} />)
  await screen.findByRole('button', { name: STOP })
  fireEvent.click(screen.getByRole('button', { name: 'To the screen' }))
  expect((await screen.findByRole('alert')).textContent).toContain('The disk is full')
  expect(path()).toBe('/setup/done')
  fireEvent.click(screen.getByRole('button', { name: 'To the screen' }))
  await vi.waitFor(() => expect(path()).toBe('/c/lab'))
})

it('a demo of the configuration, which cannot be removed, is paused, and then offered no more', async () => {
  const lab = listing('lab', 'added')
  const asked = mockFetch({
    'GET /api/clusters': [
      { status: 200, body: [listing('demo', 'configuration'), lab] },
      { status: 200, body: [listing('demo', 'configuration', true), lab] },
    ],
    'DELETE /api/clusters/demo': problemResponse(409, 'CLUSTER_CONFIGURED', 'It comes from the configuration.'),
    'PATCH /api/clusters/demo': { status: 200, body: {} },
  })
  render(<SetupComplete onBack={() => {}} />)
  fireEvent.click(await screen.findByRole('button', { name: STOP }))
  await vi.waitFor(() => expect(screen.queryByRole('button', { name: STOP })).toBeNull())
  expect(asked.find(({ method }) => method === 'PATCH')?.body).toEqual({ paused: true })
})

it('a demo that is all there is stays without a word', async () => {
  const asked = mockFetch({ 'GET /api/clusters': { status: 200, body: [listing('demo', 'demo')] } })
  render(<SetupComplete onBack={() => {}} />)
  await vi.waitFor(() => expect(asked).toHaveLength(1))
  await screen.findByRole('button', { name: 'To the screen' })
  expect(screen.queryByRole('button', { name: STOP })).toBeNull()
})
