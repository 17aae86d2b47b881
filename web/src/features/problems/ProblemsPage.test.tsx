import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { healthDetails } from '../../../tests/support/health.ts'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { buildCrashLoop, buildFix, buildProblem, problemsReply } from '../../../tests/support/problems.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { useClockStore } from '../../lib/clockStore.ts'
import { useNoticeStore } from '../../lib/noticeStore.ts'
import { usePathname } from '../../lib/routing/navigation.ts'
import { useSessionStore } from '../auth/store.ts'
import { useHealthStore } from '../clusters/healthStore.ts'
import { refreshProblems, subscribeToProblems } from './live.ts'
import { ProblemMarker } from './ProblemMarker.tsx'
import ProblemsPage from './ProblemsPage.tsx'
import { ResourceProblems } from './ResourceProblems.tsx'

const LIST = 'GET /api/problems?cluster=a&state=open'
const renderList = () => renderWithProviders(<ProblemsPage cluster="a" params={{}} />)
const openProblems = () => within(screen.getByRole('region', { name: 'Open problems' }))
const expectPath = (path: string) => waitFor(() => expect(usePathname.getState().path).toBe(path))

beforeEach(() => {
  useSessionStore.setState({ role: 'operator' })
  useClockStore.setState({ now: Date.parse('2026-01-31T12:00:00Z') })
})
afterEach(() => vi.unstubAllGlobals())

it('shows what each problem affects, its cause and its fix', async () => {
  const affected = [
    { cluster: null, target: 'node/pve2', name: 'pve2' },
    { cluster: null, target: 'guest/104', name: 'ci (104)' },
  ]
  const fix = buildFix({ state: 'proposed', action: 'Start db (102).' })
  mockFetch({
    [LIST]: problemsReply([
      buildProblem({ affected, affectedCount: 5 }),
      buildCrashLoop({ fix, incidentId: 'i1' }),
    ]),
  })
  renderList()
  const [node, guest] = await openProblems().findAllByRole('listitem')
  expect(screen.getByText('2 open')).toBeTruthy()
  expect(node?.textContent).toMatch(/pve2, ci \(104\) and 3 more.*Check the power and network/)
  expect(screen.getByRole('link', { name: 'ci (104)' }).getAttribute('href')).toBe('/c/a/guest/104')
  expect(guest?.textContent).toMatch(
    /ran out of memory.*Review fix.*Details.*Awaiting approval: Start db \(102\)/,
  )
})

it('labels a cause that a language model suggested', async () => {
  mockFetch({ [LIST]: problemsReply([buildProblem({ modelCause: 'A power failure.' })]) })
  renderList()
  expect((await screen.findByText('A power failure.')).textContent).toContain('Suggested by a language model')
})

it('collapses a long list, and says when the server left problems out', async () => {
  mockFetch({
    [LIST]: problemsReply(
      Array.from({ length: 35 }, (_, i) => buildProblem({ id: `p${i}` })),
      814,
    ),
  })
  renderList()
  expect(await openProblems().findAllByRole('listitem')).toHaveLength(20)
  expect(screen.getByText('Only the worst 35 of 814 problems are listed.')).toBeTruthy()
  fireEvent.click(screen.getByText('Show 15 more'))
  expect(openProblems().getAllByRole('listitem')).toHaveLength(35)
})

it.each([
  [null, 'No known problems'],
  ['The database is locked.', 'The database is locked.'],
])('does not present an unknown state as free of problems (error: %s)', async (error, text) => {
  mockFetch({ [LIST]: problemsReply([], 0, error) })
  renderList()
  expect(await screen.findByText(text)).toBeTruthy()
  expect(screen.queryByText('No open problems')).toBeNull()
})

it('silences a problem with a reason, and shows who did it', async () => {
  const silenced = buildProblem({
    silencedUntil: '2026-01-31T20:00:00Z',
    silencedBy: 'ada',
    silenceReason: 'New PSU',
  })
  const requests = mockFetch({
    [LIST]: [problemsReply([buildProblem()]), problemsReply([silenced])],
    'POST /api/problems/p1/silence': { status: 200, body: silenced },
  })
  renderList()
  fireEvent.click(await screen.findByRole('button', { name: /^Silence…/ }))
  fireEvent.change(await screen.findByLabelText('Duration'), { target: { value: '480' } })
  fireEvent.change(screen.getByLabelText('Reason (optional)'), { target: { value: ' New PSU ' } })
  fireEvent.click(screen.getByRole('button', { name: 'Silence problem' }))
  expect(await screen.findByText(/^Silenced by ada until .*: New PSU$/)).toBeTruthy()
  expect(requests.find(({ method }) => method === 'POST')?.body).toEqual({ minutes: 480, reason: 'New PSU' })
  expect(useNoticeStore.getState().notices.at(-1)?.title).toBe(`Silenced “${silenced.title}”`)
  expect(await screen.findByRole('button', { name: /^End silence/ })).toBeTruthy()
})

it('acknowledges a problem without a reason', async () => {
  const acknowledged = buildProblem({ acknowledgedBy: 'ada' })
  const requests = mockFetch({
    [LIST]: [problemsReply([buildProblem()]), problemsReply([acknowledged])],
    'POST /api/problems/p1/acknowledge': { status: 200, body: acknowledged },
  })
  renderList()
  fireEvent.click(await screen.findByRole('button', { name: /^Acknowledge…/ }))
  fireEvent.click(await screen.findByRole('button', { name: 'Acknowledge problem' }))
  expect(await screen.findByText('Acknowledged by ada')).toBeTruthy()
  expect(requests.find(({ method }) => method === 'POST')?.body).toEqual({ reason: null })
})

it.each([
  ['a viewer', 'viewer', buildCrashLoop({ fix: buildFix({ state: 'proposed' }), incidentId: 'i1' })],
  ['a problem that sends no notifications', 'operator', buildProblem({ alertId: null })],
] as const)('offers no buttons for %s', async (_, role, problem) => {
  useSessionStore.setState({ role })
  mockFetch({ [LIST]: problemsReply([problem]) })
  renderList()
  expect(within(await openProblems().findByRole('listitem')).queryByRole('button')).toBeNull()
})

it('reloads the problems when the health state changes', async () => {
  mockFetch({ [LIST]: [problemsReply([buildProblem()]), problemsReply([buildProblem(), buildCrashLoop()])] })
  const session = new AbortController()
  const subscription = subscribeToProblems(session.signal)
  renderList()
  await screen.findByText('1 open')
  act(() => useHealthStore.setState({ all: { a: healthDetails({ problemCount: 2 }) } }))
  expect(await screen.findByText('2 open')).toBeTruthy()
  session.abort()
  await subscription
})

it('shows the history of a backup server’s problem, which has no cluster', async () => {
  const events = [{ at: '2026-01-31T11:30:00Z', summary: 'The server stopped responding.', actor: null }]
  mockFetch({
    'GET /api/problems/a1': { status: 200, body: { problem: buildProblem({ cluster: '_pbs' }), events } },
  })
  renderWithProviders(<ProblemsPage cluster="" params={{ id: 'a1' }} />, { path: '/problems/a1' })
  expect((await screen.findByRole('region', { name: 'History' })).textContent).toContain('stopped responding')
  expect(screen.getByRole('link', { name: 'pve2' }).getAttribute('href')).toBe('/backups/servers')
  await expectPath('/problems/a1')
})

it('follows a fault that gets a new ID when its alert is raised', async () => {
  const early = buildProblem({ id: 'early', alertId: null })
  mockFetch({
    [LIST]: [problemsReply([early]), problemsReply([buildProblem()])],
    'GET /api/problems/early': [
      { status: 200, body: { problem: early, events: [] } },
      problemResponse(404, 'PROBLEM_UNKNOWN', 'Gone'),
    ],
  })
  renderWithProviders(<ProblemsPage cluster="a" params={{ id: 'early' }} />, { path: '/c/a/problems/early' })
  await screen.findByRole('region', { name: 'Summary' })
  await act(refreshProblems)
  await expectPath('/c/a/problems/p1')
})

it('shows a resource only its own problems, without another request', async () => {
  const requests = mockFetch({ [LIST]: problemsReply([buildProblem(), buildCrashLoop()]) })
  renderWithProviders(<ResourceProblems cluster="a" target="guest/102" />)
  expect((await screen.findByRole('listitem')).textContent).toMatch(
    /keeps crashing.*out of memory.*more memory/,
  )
  expect(requests).toHaveLength(1)
})

it('requests the problems of a resource that a truncated list may omit', async () => {
  const outage = buildProblem({ affectedCount: 700 })
  mockFetch({
    [LIST]: problemsReply([outage]),
    'GET /api/problems?cluster=a&target=guest%2F900&state=open': problemsReply([outage]),
  })
  renderWithProviders(<ResourceProblems cluster="a" target="guest/900" />)
  expect(await screen.findByRole('link', { name: 'Node pve2 is offline' })).toBeTruthy()
})

it('tells a resource’s page when its problems cannot be loaded', async () => {
  mockFetch({ [LIST]: problemResponse(503, 'STORE', 'The database is locked.') })
  renderWithProviders(<ResourceProblems cluster="a" target="guest/102" />)
  expect(await screen.findByText(/^Cannot load problems/)).toBeTruthy()
})

it.each([
  ['guest/102', [buildCrashLoop(), buildProblem()], 'Keeps crashing (+1)'],
  ['node/pve2', [buildProblem()], 'Offline'],
  ['guest/104', [buildProblem()], 'Node pve2 is offline'],
])('names the worst problem in the row of %s', (target, problems, text) => {
  const { container } = renderWithProviders(<ProblemMarker problems={problems} target={target} />)
  expect(container.textContent.trim()).toBe(text)
})
