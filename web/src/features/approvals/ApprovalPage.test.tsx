import { act, cleanup, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { buildApproval } from '../../../tests/support/toolFixtures.ts'
import { useGateStore } from '../safety/store.ts'
import ApprovalPage from './ApprovalPage.tsx'

const runResponse = (outcome: string, overrides: object = {}) => ({
  status: 200,
  body: {
    outcome,
    verdict: 'ALLOW_LOGGED',
    auditId: 'run',
    result: null,
    why: null,
    progress: null,
    ...overrides,
  },
})
const consumed = buildApproval({ state: 'consumed', decidedBy: 'ann', run: 'run' })
const open = (...runs: Parameters<typeof mockFetch>[0][string][]) => {
  const requests = mockFetch({
    'GET /api/approvals/one': { status: 200, body: consumed },
    'GET /api/tools/runs/run': runs.flat(),
  })
  renderWithProviders(<ApprovalPage cluster="" params={{ id: 'one' }} />)
  return requests
}
const expectStatus = (text: string) =>
  waitFor(() => expect(screen.getByRole('status').textContent).toBe(`Approved by ann. ${text}`))

beforeEach(() => {
  useGateStore.setState({ pendingApprovals: null })
})
afterEach(() => {
  cleanup()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('shows that an approved call failed', async () => {
  open(runResponse('failed', { why: 'VM 101 is locked (backup).' }))
  await expectStatus('Failed: VM 101 is locked (backup).')
})

it('shows the result of a completed call', async () => {
  open(runResponse('completed', { result: { vmid: 120, task: { outcome: 'ok', exitStatus: 'OK' } } }))
  await expectStatus('Done. The new guest has ID 120.')
})

it('polls a running call until it ends', async () => {
  vi.useFakeTimers()
  const requests = open(
    runResponse('running', { progress: { text: 'reading', share: 0.4 } }),
    runResponse('running'),
    runResponse('unknown', { why: 'The node is unreachable.' }),
  )
  // The approval loads first, and then its run.
  await act(() => vi.advanceTimersByTimeAsync(10))
  await act(() => vi.advanceTimersByTimeAsync(10))
  expect(screen.getByRole('status').textContent).toContain('Running: reading: 40%')
  await act(() => vi.advanceTimersByTimeAsync(10_000))
  expect(screen.getByRole('status').textContent).toContain('The result is unknown: The node')
  expect(requests.filter(({ url }) => url.endsWith('/runs/run'))).toHaveLength(3)
})

it('says when the server no longer knows the run', async () => {
  open(problemResponse(404, 'RUN_UNKNOWN', 'No run of this id is known, or it is not yours.'))
  await expectStatus('The result is no longer available.')
})

it('does not call a withdrawn request denied', async () => {
  const body = buildApproval({ state: 'denied', decidedBy: 'ann', isWithdrawn: true })
  mockFetch({ 'GET /api/approvals/one': { status: 200, body } })
  renderWithProviders(<ApprovalPage cluster="" params={{ id: 'one' }} />)
  await screen.findByText('This request was withdrawn. Nothing was changed.')
})
