import { act, cleanup, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { buildApproval, buildJobPlan, buildStep } from '../../../../tests/support/toolFixtures.ts'
import type { ChatLine, ChatToolLine } from '../../../contract/rest.gen.ts'
import { useClockStore } from '../../../lib/clockStore.ts'
import { useGateStore } from '../../safety/store.ts'
import { ToolCard } from './ToolCard.tsx'
import { applyToolOutcomes } from './transcript.ts'

const buildCall = (overrides: Partial<ChatToolLine> = {}): ChatToolLine => ({
  callId: 'c1',
  name: 'stop_vm',
  args: { guest: 'nas' },
  tier: 'red',
  status: 'awaitingApproval',
  verdict: 'NEEDS_CONFIRM',
  isError: false,
  summary: null,
  auditId: 'a1',
  approvalId: 'one',
  milliseconds: 12,
  verification: null,
  ...overrides,
})
const buildLine = (number: number, role: string, tool: ChatToolLine): ChatLine => ({
  number,
  role,
  text: '',
  at: '',
  provider: null,
  tools: [tool],
  details: null,
})

beforeEach(() => {
  useClockStore.setState({ now: Date.now() })
  useGateStore.setState({ pendingApprovals: [buildApproval()] })
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it.each([
  ['denied', 'Denied'],
  ['consumed', 'Approved'],
  ['expired', 'Expired'],
] as const)('offers no review once the approval is %s', async (state, label) => {
  mockFetch({ 'GET /api/approvals/one': { status: 200, body: buildApproval({ state }) } })
  renderWithProviders(<ToolCard tool={buildCall()} progress={null} />)
  expect(screen.getByText('Awaiting approval')).toBeTruthy()
  expect(screen.getByRole('button', { name: 'Review request' })).toBeTruthy()
  act(() => useGateStore.setState({ pendingApprovals: [] }))
  await waitFor(() => expect(screen.getByText(label)).toBeTruthy())
  expect(screen.queryByRole('button', { name: 'Review request' })).toBeNull()
  expect(screen.getByRole('link').textContent).toBe('View result')
})

it('lists the steps of a job that awaits approval, and links to its report afterwards', async () => {
  const plan = buildJobPlan([buildStep('Stop nas.'), buildStep('Start nas.')])
  useGateStore.setState({ pendingApprovals: [buildApproval({ plan })] })
  mockFetch({
    'GET /api/approvals/one': { status: 200, body: buildApproval({ plan, state: 'consumed', run: 'j1' }) },
  })
  const call = buildCall({ name: 'run_job', args: JSON.parse(plan.arguments) })
  renderWithProviders(<ToolCard tool={call} progress={null} />)
  expect(screen.getByText('“Tidy up”, 2 steps')).toBeTruthy()
  expect(screen.getByRole('list', { name: 'Steps' }).textContent).toBe('1Stop nas.2Start nas.')
  act(() => useGateStore.setState({ pendingApprovals: [] }))
  expect((await screen.findByRole('link', { name: 'View report' })).getAttribute('href')).toBe('/jobs/j1')
})

it('does not say that a call runs immediately while it asks', () => {
  renderWithProviders(<ToolCard tool={buildCall({ tier: 'yellow' })} progress={null} />)
  expect(screen.queryByText('Runs immediately')).toBeNull()
  renderWithProviders(
    <ToolCard tool={buildCall({ tier: 'yellow', status: 'completed', approvalId: null })} progress={null} />,
  )
  expect(screen.getByText('Runs immediately')).toBeTruthy()
})

it('offers no review after the approval expires', () => {
  renderWithProviders(<ToolCard tool={buildCall()} progress={null} />)
  act(() => useClockStore.setState({ now: Date.now() + 3_600_000 }))
  expect(screen.getByText('Expired')).toBeTruthy()
  expect(screen.queryByRole('button', { name: 'Review request' })).toBeNull()
})

it('shows no link for an unknown approval', async () => {
  useGateStore.setState({ pendingApprovals: [] })
  mockFetch({
    'GET /api/approvals/one': problemResponse(404, 'APPROVAL_UNKNOWN', 'There is no such approval.'),
  })
  renderWithProviders(<ToolCard tool={buildCall()} progress={null} />)
  await waitFor(() => expect(screen.getByText('No longer pending')).toBeTruthy())
  expect(screen.queryByRole('link')).toBeNull()
})

it('applies a later outcome to the original call', () => {
  const lines = applyToolOutcomes([
    buildLine(2, 'assistant', buildCall()),
    buildLine(3, 'assistant', buildCall({ status: 'running', approvalId: null, auditId: 'a2' })),
    buildLine(4, 'assistant', buildCall({ status: 'running', approvalId: null, auditId: 'a3' })),
    buildLine(
      5,
      'outcome',
      buildCall({ callId: 'one', status: 'completed', approvalId: null, auditId: 'a9' }),
    ),
    buildLine(
      6,
      'outcome',
      buildCall({ callId: 'c1', status: 'failed', approvalId: null, auditId: 'a2', isError: true }),
    ),
  ])
  expect(lines.slice(0, 3).map(({ tools }) => tools[0]?.status)).toEqual(['completed', 'failed', 'running'])
})

it.each([
  [true, 'Needs passphrase'],
  [false, 'Needs confirmation'],
])('labels an ORANGE call by what the gate asks for (passphrase: %s)', (keywordRequired, label) => {
  useGateStore.setState({ pendingApprovals: [buildApproval({ keywordRequired })] })
  renderWithProviders(<ToolCard tool={buildCall({ tier: 'orange' })} progress={null} />)
  expect(screen.getByTitle('Safety tier ORANGE').textContent).toBe(label)
})

it('asks for no confirmation on the card of a finished call', () => {
  renderWithProviders(<ToolCard tool={buildCall({ status: 'completed' })} progress={null} />)
  expect(screen.queryByTitle('Safety tier RED')).toBeNull()
})

it('shows a finished check for updates as done', () => {
  const call = buildCall({ name: 'refresh_updates', status: 'completed', verification: 'unverifiable' })
  renderWithProviders(<ToolCard tool={call} progress={null} />)
  expect(screen.getByText('Done')).toBeTruthy()
})
