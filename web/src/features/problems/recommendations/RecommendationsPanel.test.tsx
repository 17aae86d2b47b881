import { fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import type { Problem } from '../../../contract/rest.gen.ts'
import { useSessionStore } from '../../auth/store.ts'
import { DailyDigest } from '../DailyDigest.tsx'
import { ProblemControls } from '../ProblemControls.tsx'
import { RecommendationsPanel } from './RecommendationsPanel.tsx'

const summary = 'ci has no backup.'
const recommendation = {
  id: 'f1',
  cluster: 'lab',
  target: 'guest/104',
  kind: 'no-backup',
  rank: 2,
  title: 'No recent backup',
  impact: 'A disk failure loses the data.',
  fix: 'Back up the guest.',
  summary,
  evidence: [],
  commands: [],
  by: 'admin',
  foundAt: '2026-06-01T07:00:00Z',
}
const recommendations = (changes: object) => ({
  status: 200,
  body: { reports: [], items: [{ ...recommendation, ...changes }] },
})

/** The test DOM does not toggle a `details` element on a click. */
async function expand(title: string) {
  const details = (await screen.findByText(title)).closest('details') as HTMLDetailsElement
  details.open = true
  fireEvent(details, new Event('toggle'))
}

beforeEach(() => useSessionStore.setState({ role: 'operator' }))
afterEach(() => vi.unstubAllGlobals())

it('shows who acknowledged a recommendation', async () => {
  mockFetch({
    'GET /api/findings?cluster=lab': [
      recommendations({ state: 'new' }),
      recommendations({ state: 'accepted' }),
    ],
    'POST /api/findings/f1/decide': { status: 200, body: {} },
  })
  renderWithProviders(<RecommendationsPanel cluster="lab" />)
  await expand('No recent backup')
  fireEvent.click(await screen.findByRole('button', { name: 'Acknowledge' }))
  expect(await screen.findByText('Acknowledged by admin')).toBeTruthy()
})

it('labels a fix with its action and links to the cluster of the recommendation', async () => {
  const proposal = { tool: 'backup_guest', arguments: '{"guest":104}', description: 'Back up ci (104)' }
  mockFetch({ 'GET /api/findings': recommendations({ state: 'new', proposal }) })
  renderWithProviders(<RecommendationsPanel cluster="" />)
  await expand('No recent backup')
  expect(await screen.findByRole('button', { name: 'Back up now' })).toBeTruthy()
  expect(screen.getByRole('link', { name: summary }).getAttribute('href')).toBe('/c/lab/guest/104')
})

it('lists one line per kind, most important first', async () => {
  const others = Array.from({ length: 7 }, (_, i) => ({
    ...recommendation,
    id: `o${i}`,
    kind: `k${i}`,
    title: `Kind ${i}`,
    rank: 9 - i,
    state: 'new',
  }))
  const items = [
    ...others,
    ...Array.from({ length: 30 }, (_, i) => ({ ...recommendation, id: `b${i}`, state: 'new' })),
  ]
  mockFetch({ 'GET /api/findings?cluster=lab': { status: 200, body: { reports: [], items } } })
  const { container } = renderWithProviders(<RecommendationsPanel cluster="lab" />)
  const getTitles = () => [...container.querySelectorAll('summary b')].map((title) => title.textContent)
  await screen.findByText('(30)')
  expect(getTitles()).toEqual(['No recent backup', 'Kind 6', 'Kind 5', 'Kind 4', 'Kind 3', 'Kind 2'])
  expect(screen.queryByText(summary)).toBeNull()
  fireEvent.click(screen.getByText('Show all 8 recommendations'))
  expect(getTitles()).toHaveLength(8)

  await expand('No recent backup')
  expect(screen.getAllByText(summary)).toHaveLength(10)
  fireEvent.click(screen.getByText('Show 20 more'))
  expect(screen.getAllByText(summary)).toHaveLength(30)
})

it('shows a cluster without backups as one problem, which can be ignored', async () => {
  const problem = { id: 'p1', cluster: 'lab', kind: 'no-backups', title: 'No backups', silencedUntil: null }
  const noJob = { ...recommendation, id: 'f2', kind: 'backup-no-job', title: 'No backup job is enabled' }
  const items = [recommendation, noJob].map((item) => ({ ...item, state: 'new' }))
  mockFetch({
    'GET /api/findings?cluster=lab': { status: 200, body: { reports: [], items } },
    'GET /api/problems?cluster=lab&state=open': { status: 200, body: { items: [problem], count: 1 } },
    'POST /api/findings/f2/decide': { status: 200, body: {} },
  })
  renderWithProviders(
    <>
      <ProblemControls problem={problem as Problem} />
      <RecommendationsPanel cluster="lab" />
    </>,
  )
  await screen.findByText('No recent backup')
  await waitFor(() => expect(screen.queryByText(noJob.title)).toBeNull())

  fireEvent.click(await screen.findByRole('button', { name: 'Ignore… No backups' }))
  fireEvent.change(await screen.findByLabelText('Reason'), { target: { value: 'Backed up by restic' } })
  fireEvent.click(screen.getByRole('button', { name: 'Ignore problem' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
})

it('shows the text of the latest digest', async () => {
  const items = [{ summary: 'One incident.', at: '2026-06-01T07:00:00Z', data: { text: summary } }]
  mockFetch({ 'GET /api/events?type=digest.ready&limit=1': { status: 200, body: { items } } })
  renderWithProviders(<DailyDigest />)
  await expand('Daily digest')
  expect((await screen.findByRole('region', { name: 'Daily digest' })).textContent).toContain(summary)
})
