import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { forgetAnswers } from '../../hooks/answers.ts'
import { useSessionStore } from '../auth/store.ts'
import { DailyDigest } from './DailyDigest.tsx'
import { FindingList } from './FindingList.tsx'

const summary = 'ci has no backup.'
const found = (state: string) => ({
  status: 200,
  body: { reports: [], items: [{ id: 'f1', target: 'guest/104', summary, why: [], state, by: 'admin' }] },
})

beforeEach(() => forgetAnswers())
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('a finding that somebody takes on says who sees to it', async () => {
  useSessionStore.setState({ role: 'operator' })
  mockFetch({
    'GET /api/findings?cluster=lab': [found('new'), found('accepted')],
    'POST /api/findings/f1/decide': { status: 200, body: {} },
  })
  render(<FindingList cluster="lab" />)
  fireEvent.click(await screen.findByRole('button', { name: 'I see to it' }))
  expect(await screen.findByText('admin sees to it')).toBeTruthy()
})

it('the last digest is shown with its text', async () => {
  const items = [{ summary: 'One incident.', at: '2026-06-01T07:00:00Z', data: { text: summary } }]
  mockFetch({ 'GET /api/events?type=digest.ready&limit=1': { status: 200, body: { items } } })
  render(<DailyDigest />)
  expect((await screen.findByRole('region', { name: 'The last day' })).textContent).toContain(summary)
})
