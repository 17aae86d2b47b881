import { act, cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import { healthDetails } from '../../../tests/support/health.ts'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { ApprovalView } from '../../contract/rest.gen.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { useHealthStore } from '../clusters/healthStore.ts'
import { setCluster, useClusterStore } from '../clusters/store.ts'
import { useGateStore } from '../safety/store.ts'
import { ApprovalList } from './ApprovalList.tsx'

const fix = { incidentId: 'i1', problem: 'db (102) stopped.', action: 'Start db (102)', approvalId: 'p1' }

beforeEach(() => {
  useGateStore.setState({ pendingApprovals: [], error: null })
  useHealthStore.setState({ all: { a: healthDetails({ pendingFixCount: 1 }, { pendingFixes: [fix] }) } })
})
afterEach(() => {
  cleanup()
  useClusterStore.setState({ clusters: {} })
  vi.unstubAllGlobals()
})

it('lists a proposed fix and plans it on review', async () => {
  mockFetch({
    'POST /api/incidents/i1/plan': problemResponse(409, 'INCIDENT_NOT_NOW', 'The node is offline.'),
  })
  renderWithProviders(<ApprovalList />)
  expect(screen.getByText('Start db (102)')).toBeTruthy()
  fireEvent.click(screen.getByRole('button', { name: 'Review fix' }))
  expect(await screen.findByText(/The node is offline/)).toBeTruthy()
})

it('shows the cluster name instead of its key', () => {
  const cluster = buildClusterView('a', [])
  setCluster(clusterFromView({ ...cluster, header: { ...cluster.header, name: 'Home lab' } }, 1))
  renderWithProviders(<ApprovalList />)
  expect(screen.getByText('Proposed fix · Home lab · db (102) stopped.')).toBeTruthy()
})

it('lists a fix once when its approval is pending', () => {
  renderWithProviders(<ApprovalList />)
  const approval = {
    id: 'p1',
    state: 'requested',
    tier: 'red',
    actor: 'runbook:restart-crashed-vm:i1',
    person: 'ada',
    channel: 'runbook',
    expiresAt: '2999-01-01T00:00:00Z',
    plan: { summary: 'Start db' },
  } as ApprovalView
  act(() => useGateStore.setState({ pendingApprovals: [approval] }))
  expect(screen.getAllByRole('listitem')).toHaveLength(1)
  expect(screen.getByRole('button', { name: 'Review' })).toBeTruthy()
})
