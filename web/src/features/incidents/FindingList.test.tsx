import { fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { useSessionStore } from '../auth/store.ts'
import { DailyDigest } from './DailyDigest.tsx'
import { FindingList } from './FindingList.tsx'

const summary = 'ci has no backup.'
const finding = {
  id: 'f1',
  cluster: 'lab',
  target: 'guest/104',
  summary,
  why: [],
  by: 'admin',
  foundAt: '2026-06-01T07:00:00Z',
}
const findings = (changes: object) => ({
  status: 200,
  body: { reports: [], items: [{ ...finding, ...changes }] },
})

beforeEach(() => useSessionStore.setState({ role: 'operator' }))
afterEach(() => vi.unstubAllGlobals())

it('shows who acknowledged a finding', async () => {
  mockFetch({
    'GET /api/findings?cluster=lab': [findings({ state: 'new' }), findings({ state: 'accepted' })],
    'POST /api/findings/f1/decide': { status: 200, body: {} },
  })
  renderWithProviders(<FindingList cluster="lab" />)
  fireEvent.click(await screen.findByRole('button', { name: 'Acknowledge' }))
  expect(await screen.findByText('Acknowledged by admin')).toBeTruthy()
})

it('labels a fix with its action and links to the cluster of the finding', async () => {
  const proposal = { tool: 'backup_guest', arguments: '{"guest":104}', inWords: 'Back up ci (104)' }
  mockFetch({ 'GET /api/findings': findings({ state: 'new', proposal }) })
  renderWithProviders(<FindingList cluster="" />)
  expect(await screen.findByRole('button', { name: 'Back up now' })).toBeTruthy()
  expect(screen.getByRole('link', { name: summary }).getAttribute('href')).toBe('/c/lab/guest/104')
})

it('does not let one kind of finding hide the others', async () => {
  const items = [
    ...Array.from({ length: 30 }, (_, i) => ({ ...finding, id: `b${i}`, kind: 'no-backup', state: 'new' })),
    { ...finding, kind: 'no-dns', state: 'new', summary: 'No DNS server: pve1.' },
  ]
  mockFetch({ 'GET /api/findings?cluster=lab': { status: 200, body: { reports: [], items } } })
  renderWithProviders(<FindingList cluster="lab" />)
  expect(await screen.findByText('No DNS server: pve1.')).toBeTruthy()
  expect(screen.getAllByText(summary)).toHaveLength(3)
  fireEvent.click(screen.getByText('Show all 31 findings'))
  expect(screen.getAllByText(summary)).toHaveLength(30)
})

it('shows the text of the latest digest', async () => {
  const items = [{ summary: 'One incident.', at: '2026-06-01T07:00:00Z', data: { text: summary } }]
  mockFetch({ 'GET /api/events?type=digest.ready&limit=1': { status: 200, body: { items } } })
  renderWithProviders(<DailyDigest />)
  expect((await screen.findByRole('region', { name: 'Daily digest' })).textContent).toContain(summary)
})
