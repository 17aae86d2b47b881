import { act, cleanup, render, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { buildApproval } from '../../../../tests/support/toolFixtures.ts'
import type { ChatLine, ChatToolLine } from '../../../contract/rest.gen.ts'
import { useAnswers } from '../../../hooks/answers.ts'
import { useClockStore } from '../../../lib/clockStore.ts'
import { useGateStore } from '../../approvals/store.ts'
import { applyToolOutcomes } from './transcript.ts'
import { ToolCard } from './ToolCard.tsx'

const call = (change: Partial<ChatToolLine> = {}): ChatToolLine => ({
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
  ...change,
})
const line = (number: number, role: string, tool: ChatToolLine): ChatLine => ({
  number,
  role,
  text: '',
  at: '',
  provider: null,
  tools: [tool],
  details: null,
})

beforeEach(() => {
  useAnswers.setState({ all: {} })
  useClockStore.setState({ now: Date.now() })
  useGateStore.setState({ pendingApprovals: [buildApproval()] })
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it.each([
  ['denied', 'denied'],
  ['consumed', 'approved'],
  ['expired', 'not decided in time'],
] as const)('a call that was %s no longer asks for a decision', async (state, words) => {
  mockFetch({ 'GET /api/approvals/one': { status: 200, body: buildApproval({ state }) } })
  render(<ToolCard tool={call()} progress={null} />)
  expect(screen.getByText('waits for consent')).toBeTruthy()
  expect(screen.getByRole('button', { name: 'Decide' })).toBeTruthy()
  act(() => useGateStore.setState({ pendingApprovals: [] }))
  await waitFor(() => expect(screen.getByText(words)).toBeTruthy())
  expect(screen.queryByRole('button', { name: 'Decide' })).toBeNull()
  expect(screen.getByRole('link').textContent).toBe('What became of it')
})

it('a call whose time runs out while it is looked at can no longer be decided', () => {
  render(<ToolCard tool={call()} progress={null} />)
  act(() => useClockStore.setState({ now: Date.now() + 3_600_000 }))
  expect(screen.getByText('not decided in time')).toBeTruthy()
  expect(screen.queryByRole('button', { name: 'Decide' })).toBeNull()
})

it('a call of which nothing is known any more leads nowhere', async () => {
  useGateStore.setState({ pendingApprovals: [] })
  mockFetch({ 'GET /api/approvals/one': problemResponse(404, 'APPROVAL_UNKNOWN', 'There is no such approval.') })
  render(<ToolCard tool={call()} progress={null} />)
  await waitFor(() => expect(screen.getByText('no longer waits')).toBeTruthy())
  expect(screen.queryByRole('link')).toBeNull()
})

it('what the conversation tells of a call later is shown where it was made', () => {
  const lines = applyToolOutcomes([
    line(2, 'assistant', call()),
    line(3, 'assistant', call({ status: 'running', approvalId: null, auditId: 'a2' })),
    line(4, 'assistant', call({ status: 'running', approvalId: null, auditId: 'a3' })),
    line(5, 'outcome', call({ callId: 'one', status: 'completed', approvalId: null, auditId: 'a9' })),
    line(
      6,
      'outcome',
      call({ callId: 'c1', status: 'failed', approvalId: null, auditId: 'a2', isError: true }),
    ),
  ])
  expect(lines.slice(0, 3).map(({ tools }) => tools[0]?.status)).toEqual(['completed', 'failed', 'running'])
})
