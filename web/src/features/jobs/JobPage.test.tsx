import { fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { buildJobPlan, buildStep } from '../../../tests/support/toolFixtures.ts'
import type { JobReport, JobStepReport } from '../../contract/rest.gen.ts'
import { parseRunReport } from '../actions/runs/runReport.ts'
import { useToolRunStore } from '../actions/store.ts'
import { useSessionStore } from '../auth/store.ts'
import JobPage from './JobPage.tsx'

const verified = { state: 'verified', detail: 'the guest runs' } as const

const buildReport = (change: Partial<JobReport>, ...steps: readonly Partial<JobStepReport>[]): JobReport => ({
  id: 'j1',
  title: 'Tidy up',
  status: 'stopped',
  startedAt: '2026-01-31T12:00:00Z',
  stepsWithoutUndo: [],
  steps: steps.map((step, index) => ({
    number: index + 1,
    tool: 'start_vm',
    summary: `Start vm${index + 1}.`,
    state: 'completed',
    ...step,
  })),
  ...change,
})

async function show(report: JobReport, routes: Parameters<typeof mockFetch>[0] = {}) {
  const requests = mockFetch({ 'GET /api/jobs/j1': { status: 200, body: { report, args: {} } }, ...routes })
  renderWithProviders(<JobPage cluster="" params={{ id: 'j1' }} />)
  await screen.findByRole('list', { name: 'Steps' })
  return requests
}

const getSteps = () => screen.getAllByRole('listitem').map(({ textContent }) => textContent)
const getButtons = () => screen.getAllByRole('button').map(({ textContent }) => textContent)

beforeEach(() => {
  useSessionStore.setState({ role: 'operator', wall: false })
  useToolRunStore.setState({ runs: new Map(), dialog: null })
})

afterEach(() => vi.unstubAllGlobals())

it('shows the result of each step, and the reason for the stop once', async () => {
  await show(
    buildReport(
      { stopReason: 'The server stopped.' },
      { verification: verified, result: '{"waitForNextStart":["memory"]}' },
      { state: 'skipped', error: 'It runs already.' },
      { state: 'unknown', error: 'The server stopped.' },
      { state: 'pending' },
    ),
  )
  expect(getSteps()).toEqual([
    '1VerifiedStart vm1.The guest runs.Takes effect at the next start: memory.',
    '2SkippedStart vm2.It runs already.',
    '3Result unknownStart vm3.The server stopped.',
    '4Not runStart vm4.',
  ])
  expect(screen.getByRole('status').textContent).toBe('Stopped at step 3')
  expect(screen.getAllByText('The server stopped.')).toHaveLength(1)
})

it('ends with the address to open, and offers to delete a guest that the undo keeps', async () => {
  const address = 'http://10.0.0.7:3000/'
  const keptGuests = [{ cluster: 'lab', vmid: 107, label: 'wiki (107)' }]
  const undo = { tool: 'run_job', args: {} }
  await show(buildReport({ status: 'completed', address, keptGuests, undo }, {}))
  expect(screen.getByRole('link', { name: address }).getAttribute('href')).toBe(address)
  expect(screen.getByText('An undo keeps wiki (107) and the changes inside it.')).toBeTruthy()
  expect(getButtons()).toContain('Delete guest…')
})

it('does not speak of an undo that the job does not have', async () => {
  const keptGuests = [{ cluster: 'lab', vmid: 107, label: 'wiki (107)' }]
  await show(buildReport({ status: 'completed', keptGuests }, {}))
  expect(screen.getByText('wiki (107) stays until you delete it.')).toBeTruthy()
})

it('marks an undone step, and no longer states what it verified', async () => {
  await show(buildReport({ status: 'completed' }, { verification: verified, isUndone: true }))
  expect(getSteps()[0]).toContain('Undone')
  expect(screen.queryByText('The guest runs.')).toBeNull()
})

it('says why a job stopped between two steps', async () => {
  await show(buildReport({ stopReason: 'The kill switch is on.' }, {}, { state: 'pending' }))
  expect(screen.getByRole('status').textContent).toBe('Stopped before step 2')
  expect(screen.getByText('The kill switch is on.')).toBeTruthy()
})

it('does not show a job as completed if its last step is not confirmed', async () => {
  await show(
    buildReport({ status: 'completed' }, { verification: { state: 'notConfirmed', detail: 'it is off' } }),
  )
  expect(screen.getByRole('status').textContent).toBe('Step 1 not confirmed')
  expect(getSteps()).toEqual(['1Not confirmedStart vm1.It is off.'])
})

it('shows the progress of a running job, which can only be cancelled', async () => {
  const requests = await show(
    buildReport({ status: 'running' }, {}, { state: 'running' }, { state: 'pending' }),
    {
      'GET /api/tools/runs/j1': {
        status: 200,
        body: {
          outcome: 'running',
          progress: { text: 'Step 2 of 3. Booting', unlabeledText: 'Booting', share: 0.5 },
        },
      },
      'POST /api/tools/runs/j1/cancel': { status: 202, body: {} },
    },
  )
  await screen.findByText('Booting')
  expect(screen.getByRole('status').textContent).toBe('Running step 2 of 3')
  expect(getButtons()).toEqual(['Cancel job'])
  fireEvent.click(screen.getByRole('button'))
  await waitFor(() => expect(requests.map(({ url }) => url)).toContain('/api/tools/runs/j1/cancel'))
})

it('plans the undo, and names the steps that it leaves out', async () => {
  const undo = { tool: 'run_job', args: { title: 'Undo: Tidy up', steps: [] } }
  await show(buildReport({ undo, stepsWithoutUndo: [2] }, {}, { state: 'failed' }), {
    'POST /api/tools/execute': {
      status: 200,
      body: { verdict: 'NEEDS_HUMAN', plan: buildJobPlan([buildStep('Stop.')]) },
    },
  })
  fireEvent.click(screen.getByRole('button', { name: 'Undo job…' }))
  await waitFor(() =>
    expect(useToolRunStore.getState().dialog).toMatchObject({
      request: { ...undo, warnings: ['Step 2 of the original job is not undone: Start vm2.'] },
    }),
  )
})

it('says that a job was undone, and links to its undo instead of offering it', async () => {
  await show(buildReport({ noUndoReason: 'This job was undone.', undoneBy: 'j2' }, {}))
  expect(screen.getByText('This job was undone.')).toBeTruthy()
  expect(screen.getByRole('link', { name: 'View undo' }).getAttribute('href')).toBe('/jobs/j2')
  expect(getButtons()).toEqual(['Save as schedule…'])
})

it.each([
  ['operator', ['Save as schedule…']],
  ['admin', ['Save as schedule…', 'Save as runbook…']],
] as const)('offers a runbook only to an administrator: %s', async (role, buttons) => {
  useSessionStore.setState({ role })
  await show(buildReport({ status: 'completed' }, {}))
  expect(getButtons()).toEqual(buttons)
})

it('says that an unknown job was not found', async () => {
  mockFetch({ 'GET /api/jobs/j1': problemResponse(404, 'JOB_UNKNOWN', 'Not found.') })
  renderWithProviders(<JobPage cluster="" params={{ id: 'j1' }} />)
  expect(await screen.findByText('Job not found')).toBeTruthy()
})

it('leaves the steps and the undo of a job out of the tray', () => {
  const report = buildReport({ status: 'completed', undo: { tool: 'run_job', args: {} } }, {})
  expect(parseRunReport(report)).toEqual({ summary: null, hasWarning: false })
})
