import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { queryClient } from '../../../lib/api/queryClient.ts'
import { useSessionStore } from '../../auth/store.ts'
import { useGateStore } from '../../safety/store.ts'
import { setToolRun, useToolRunStore } from '../store.ts'
import { followWaitingRuns, resumeToolRuns, runTool } from './runTool.ts'

const request = { title: 'Change web (101)', tool: 'update_guest', args: { guest: 101 } }
const gateRoutes = {
  'GET /api/approvals?all=false': { status: 200, body: [] },
  'GET /api/monitor/killswitch': { status: 200, body: { active: false, by: null, at: null } },
  'GET /api/break-glass': { status: 200, body: [] },
}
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
const firstRun = () => [...useToolRunStore.getState().runs.values()][0]
const mockRun = (...runs: Parameters<typeof mockFetch>[0][string][]) =>
  mockFetch({
    ...gateRoutes,
    'POST /api/tools/execute': [runResponse('planned'), runResponse('running')],
    'GET /api/tools/runs/run': runs.flat(),
  })
const mockResult = (result: unknown) => mockRun(runResponse('completed', { result }))
const finishedTask = { upid: 'UPID:x', outcome: 'ok', exitStatus: 'OK', durationSeconds: 1, lastLogLines: [] }

beforeEach(() => {
  vi.useFakeTimers()
  useToolRunStore.setState({ runs: new Map(), dialog: null })
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

async function runToEnd(): Promise<ReturnType<typeof firstRun>> {
  const done = runTool(request)
  await vi.runAllTimersAsync()
  await done
  return firstRun()
}

it('separates the commands of a failed run from its message', async () => {
  const commands = ['pveum role add A', 'pveum acl modify / --roles A']
  mockRun(runResponse('failed', { why: `Run this: \`${commands.join(' ; ')}\``, commands }))
  expect(await runToEnd()).toMatchObject({ outcome: 'failed', message: 'Run this:', commands })
})

it('warns about changes that are pending until the next start', async () => {
  mockResult({ changed: ['memory', 'cores'], waitForNextStart: ['memory'], snapshot: null })
  expect(await runToEnd()).toMatchObject({
    outcome: 'completed',
    message: 'Takes effect at the next start: memory.',
    isPending: true,
    hasWarning: true,
  })
})

it('adds no message when every change took effect', async () => {
  mockResult({ changed: ['cores'], waitForNextStart: [], snapshot: null })
  expect(await runToEnd()).toMatchObject({
    outcome: 'completed',
    message: null,
    hasWarning: false,
  })
})

it('reports a task’s warnings, also when it created a guest', async () => {
  mockResult({ ...finishedTask, outcome: 'warnings', exitStatus: 'WARNINGS: 2' })
  expect(await runToEnd()).toMatchObject({
    message: 'The task ended with WARNINGS: 2; see its log.',
    hasWarning: true,
  })
  useToolRunStore.setState({ runs: new Map() })
  mockResult({ vmid: 120, task: { ...finishedTask, outcome: 'warnings', exitStatus: 'WARNINGS: 1' } })
  expect(await runToEnd()).toMatchObject({
    message: 'The new guest has ID 120. The task ended with WARNINGS: 1; see its log.',
    hasWarning: true,
  })
})

it('reports a new guest’s ID', async () => {
  mockResult({ vmid: 120, task: finishedTask })
  expect(await runToEnd()).toMatchObject({ message: 'The new guest has ID 120.', hasWarning: false })
})

it('treats a truncated result as completed', async () => {
  mockResult('{"guests":[{"vm')
  expect(await runToEnd()).toMatchObject({
    outcome: 'completed',
    message: null,
    hasWarning: false,
  })
})

it('stops polling a run that the server does not know', async () => {
  const calls = mockRun(
    problemResponse(404, 'RUN_UNKNOWN', 'No run of this id is known, or it is not yours.'),
  )
  expect(await runToEnd()).toMatchObject({
    outcome: 'unknown',
    message: expect.stringContaining('no longer knows this run'),
  })
  expect(calls.filter(({ url }) => url.endsWith('/runs/run'))).toHaveLength(1)
})

it('keeps polling while the server is unavailable', async () => {
  mockRun(problemResponse(503, 'DOWN', 'Starting.'), runResponse('completed'))
  expect(await runToEnd()).toMatchObject({ outcome: 'completed' })
})

it('resumes only the user’s own runs', async () => {
  useSessionStore.setState({ role: 'operator', wall: false })
  const runs = [
    {
      auditId: 'run',
      tool: 'evacuate_node',
      title: 'Migrate all guests from pve1',
      progress: { text: '1 of 3', share: null },
      isOwnRun: true,
    },
    { auditId: 'other', tool: 'stop_vm', targets: 'guest 101', progress: null, isOwnRun: false },
  ]
  mockFetch({
    ...gateRoutes,
    'GET /api/tools/runs': { status: 200, body: runs },
    'GET /api/tools/runs/run': [runResponse('running'), runResponse('completed')],
  })
  await resumeToolRuns()
  expect(firstRun()).toMatchObject({
    title: 'Migrate all guests from pve1',
    outcome: 'running',
    auditId: 'run',
    message: '1 of 3',
  })
  await vi.runAllTimersAsync()
  expect(firstRun()).toMatchObject({ outcome: 'completed' })
  expect(useToolRunStore.getState().runs.size).toBe(1)
})

const savedRun = {
  ...request,
  id: 'saved',
  auditId: 'run',
  message: null,
  hasWarning: false,
  snapshot: null,
}

it('restores a run with its title after a reload, and reports that it failed meanwhile', async () => {
  useSessionStore.setState({ user: 'ann', role: 'operator', wall: false })
  mockFetch({
    ...gateRoutes,
    'GET /api/tools/runs': { status: 200, body: [] },
    'GET /api/tools/runs/run': runResponse('failed', { why: 'The disk is full.' }),
  })
  await resumeToolRuns()
  setToolRun({ ...savedRun, outcome: 'running', args: { guest: 101, description: 'hunter2' } })
  const saved = localStorage.getItem('jarvis-run-saved') ?? ''
  expect(saved).not.toContain('hunter2')
  const reload = async () => {
    useToolRunStore.setState({ runs: new Map() })
    localStorage.setItem('jarvis-run-saved', saved)
    await resumeToolRuns()
    await vi.runAllTimersAsync()
  }

  await reload()
  expect(firstRun()).toMatchObject({ title: request.title, outcome: 'failed', message: 'The disk is full.' })

  useSessionStore.setState({ user: 'bob' })
  await reload()
  expect(firstRun()).toBeUndefined()
  expect(localStorage.getItem('jarvis-run-saved')).toBeNull()
})

it.each([
  [{ state: 'consumed', run: 'run' }, { outcome: 'completed' }],
  [
    { state: 'denied', decidedBy: 'bob' },
    { outcome: 'refused', message: 'bob denied the request.' },
  ],
])('follows a request that another user decides: %o', async (approval, expected) => {
  mockFetch({
    ...gateRoutes,
    'GET /api/approvals/a': { status: 200, body: approval },
    'GET /api/tools/runs/run': runResponse('completed'),
  })
  const session = new AbortController()
  followWaitingRuns(session.signal)
  setToolRun({ ...savedRun, outcome: 'waiting', approvalId: 'a' })
  useGateStore.setState({ pendingApprovals: [] })
  await vi.waitFor(() => expect(firstRun()).toMatchObject(expected))
  session.abort()
})

it('invalidates the queries of the action’s cluster, except those that opt out', async () => {
  const keys = [['backups', 'lab'], ['backups', ''], ['backups', 'other'], ['users'], ['updates', 'lab']]
  queryClient.setQueryDefaults(['updates'], { meta: { keepAfterAction: true } })
  for (const key of keys) {
    queryClient.setQueryData(key, [])
  }
  mockResult(null)
  const done = runTool({ ...request, args: { guest: 101, cluster: 'lab' } })
  await vi.advanceTimersByTimeAsync(1_000)
  await done
  expect(keys.map((key) => queryClient.getQueryState(key)?.isInvalidated)).toEqual([
    true,
    true,
    false,
    false,
    false,
  ])
})

it('reports an unknown result when the connection fails after sending', async () => {
  mockFetch({
    ...gateRoutes,
    'POST /api/tools/execute': [runResponse('planned'), problemResponse(502, 'DOWN', 'Bad gateway.')],
  })
  expect(await runToEnd()).toMatchObject({
    outcome: 'unknown',
    message: expect.stringContaining('before you retry'),
  })
})
