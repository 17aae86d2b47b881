import { act, fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView } from '../../../../tests/support/clusterFixtures.ts'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import type { TaskView } from '../../../contract/hubs.gen.ts'
import { clusterFromView } from '../../clusters/clusterState.ts'
import { setCluster, useClusterStore } from '../../clusters/store.ts'
import { setTaskProgress, useTaskProgressStore } from '../../clusters/taskProgressStore.ts'
import TasksPage from './TasksPage.tsx'

const task = (vmid: string, startedAt: string, state: TaskView['state']): TaskView => ({
  upid: `u${vmid}`,
  node: 'pve1',
  type: 'vzdump',
  target: vmid,
  user: 'root@pam',
  startedAt,
  endedAt: state === 'running' ? null : startedAt,
  state,
  exitStatus: null,
})
const renderPage = (query = '') =>
  renderWithProviders(<TasksPage cluster="a" params={{}} />, { path: `/c/a/tasks${query}` })
const getProgressBars = () => screen.queryAllByLabelText(/^Progress/)
const logPage = (lines: string[], next: number | null) => ({
  status: 200,
  body: { status: 'stopped', lines, next },
})

beforeEach(() => {
  useClusterStore.setState({ clusters: {} })
  useTaskProgressStore.setState({ all: new Map() })
  const tasks = [
    task('101', '2026-01-31T01:00:00Z', 'running'),
    task('102', '2026-01-31T03:00:00Z', 'ok'),
    task('103', '2026-01-31T02:00:00Z', 'running'),
  ]
  setCluster(clusterFromView(buildClusterView('a', [], { tasks }), 1))
})
afterEach(() => vi.unstubAllGlobals())

it('lists running tasks first, newest on top', () => {
  renderPage()
  expect(screen.getAllByRole('rowheader').map((cell) => cell.textContent)).toEqual([
    'Backup 103',
    'Backup 101',
    'Backup 102',
  ])
})

it('shows the progress and last log line of a running task', () => {
  renderPage()
  expect(getProgressBars()).toHaveLength(0)
  act(() => setTaskProgress('a', 'u101', { percent: 41.7, line: 'INFO: 4.1 of 10 GiB' }))
  const row = screen.getByText('Backup 101').closest('tr')
  expect(row?.textContent).toContain('41%')
  expect(row?.textContent).toContain('INFO: 4.1 of 10 GiB')
  expect(getProgressBars().map((bar) => bar.closest('tr'))).toEqual([row])
})

it('shows no bar without a percentage, and no progress for a finished task', () => {
  renderPage()
  act(() => setTaskProgress('a', 'u103', { percent: null, line: 'waiting for a lock' }))
  act(() => setTaskProgress('a', 'u102', { percent: 100, line: 'TASK OK' }))
  expect(screen.getByText('waiting for a lock')).toBeDefined()
  expect(screen.queryByText('TASK OK')).toBeNull()
  expect(getProgressBars()).toHaveLength(0)
})

it('opens the log named in the URL, also of an unlisted task, and loads further lines', async () => {
  mockFetch({
    'GET /api/clusters/a/tasks/old/log?start=0&limit=500': logPage(['first'], 500),
    'GET /api/clusters/a/tasks/old/log?start=500&limit=500': logPage(['second'], null),
  })
  renderPage('?upid=old')
  fireEvent.click(await screen.findByRole('button', { name: 'Load more lines' }))
  expect(await screen.findByText('first second')).toBeTruthy()
})

const renderFailure = (explanation: object) => {
  const page = logPage(['TASK ERROR: job errors'], null)
  mockFetch({
    'GET /api/clusters/a/tasks/old/log?start=0&limit=500': { ...page, body: { ...page.body, explanation } },
  })
  renderPage('?upid=old')
}

it('shows the cause and the next step of a known error', async () => {
  renderFailure({ cause: 'The guest is locked.', nextStep: 'Run `qm unlock`.', line: 'is locked', fix: null })
  expect(await screen.findByText('The guest is locked.')).toBeTruthy()
  expect(screen.getByText('qm unlock').tagName).toBe('CODE')
})

it('shows only the first unusual line of an unknown error', async () => {
  renderFailure({ cause: null, nextStep: null, line: 'cannot frob', fix: null })
  expect((await screen.findByText('First unusual line')).nextSibling?.textContent).toBe('cannot frob')
  expect(screen.queryByText('Next step')).toBeNull()
})

it('names the Jarvis user instead of the API token', async () => {
  const actors = [{ cluster: 'a', upid: 'u102', actor: 'ann' }]
  mockFetch({ 'GET /api/activity/task-actors': { status: 200, body: actors } })
  renderPage()
  fireEvent.change(screen.getByLabelText('Search tasks'), { target: { value: 'ann' } })
  expect((await screen.findByRole('rowheader')).textContent).toBe('Backup 102')
})
