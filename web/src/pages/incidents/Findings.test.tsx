import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { answer } from '../../../tests/support/answers.ts'
import { forgetAnswers } from '../../stores/answers.ts'
import { useSession } from '../../stores/session.ts'
import { Digest } from './Digest.tsx'
import { Findings } from './Findings.tsx'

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
  useSession.setState({ role: 'operator' })
  answer({
    'GET /api/findings?cluster=lab': [found('new'), found('accepted')],
    'POST /api/findings/f1/decide': { status: 200, body: {} },
  })
  render(<Findings cluster="lab" />)
  fireEvent.click(await screen.findByRole('button', { name: 'I see to it' }))
  expect(await screen.findByText('admin sees to it')).toBeTruthy()
})

it('the last digest is shown with its text', async () => {
  const items = [{ summary: 'One incident.', at: '2026-06-01T07:00:00Z', data: { text: summary } }]
  answer({ 'GET /api/events?type=digest.ready&limit=1': { status: 200, body: { items } } })
  render(<Digest />)
  expect((await screen.findByRole('region', { name: 'The last day' })).textContent).toContain(summary)
})
