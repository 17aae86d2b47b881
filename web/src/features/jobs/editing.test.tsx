import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse, type RecordedRequest } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { buildApproval, buildJobPlan, buildStep, buildTool } from '../../../tests/support/toolFixtures.ts'
import ActionHost from '../../app/shell/ActionHost.tsx'
import type { ShownPlan } from '../../contract/rest.gen.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { type ActionDialogState, useToolRunStore } from '../actions/store.ts'
import { useSessionStore } from '../auth/store.ts'
import { useGateStore } from '../safety/store.ts'
import '../../app/shell/DialogSwitch.tsx'

const DECIDE = 'POST /api/approvals/one/decide'
const EXECUTE = 'POST /api/tools/execute'

const first = { tool: 'update_guest', args: { guest: 101, description: ' two\nlines ' } }
const second = { tool: 'update_guest', args: { guest: 102, description: '' } }
const planFor = (...calls: readonly { readonly args: { readonly guest: number } }[]) =>
  buildJobPlan(
    calls.map(({ args }) => buildStep(`Update ${args.guest}.`, { arguments: JSON.stringify(args) })),
  )
const approvalFor = (plan: ShownPlan, seen = 'digest') => buildApproval({ tool: 'run_job', plan, seen })
const waiting = (plan: ShownPlan) => ({
  status: 202,
  body: { outcome: 'waiting', approval: approvalFor(plan, 'new') },
})
const planned = (plan: ShownPlan) => ({ status: 200, body: { verdict: 'NEEDS_HUMAN', plan, seen: 'new' } })
const routes = {
  'GET /api/tools': { status: 200, body: [buildTool('update_guest', 'red', ['guest', 'description'])] },
  'GET /api/monitor/killswitch': { status: 200, body: { active: false, by: null, at: null } },
  'GET /api/break-glass': { status: 200, body: [] },
  'GET /api/approvals?all=false': { status: 200, body: [buildApproval()] },
}

async function open(dialog: ActionDialogState) {
  useToolRunStore.setState({ runs: new Map(), dialog })
  renderWithProviders(<ActionHost />)
  await screen.findByRole('dialog')
}
const openRequest = (plan = planFor(first, second)) => open({ kind: 'approval', approval: approvalFor(plan) })
const openOwn = (
  tool = 'run_job',
  args: Record<string, unknown> = { title: 'Tidy up', steps: [first, second] },
) =>
  open({
    kind: 'confirm',
    request: { title: 'Run job', tool, args },
    plan: { ...planFor(first, second), tool },
    planDigest: 'old',
    destructive: false,
  })
const press = (name: string) => act(async () => void fireEvent.click(screen.getByRole('button', { name })))
const getPosts = (requests: readonly RecordedRequest[]) =>
  requests.filter(({ method }) => method === 'POST').map(({ body }) => body)

beforeEach(() => {
  mockFetch(routes)
  useSessionStore.setState({ role: 'operator', wall: false })
  useGateStore.setState({ pendingApprovals: null, error: null, killSwitch: null })
  useClockStore.setState({ now: Date.now() })
})

afterEach(() => vi.unstubAllGlobals())

it('removes and restores a step of a request, and approves the newest plan', async () => {
  const requests = mockFetch({
    ...routes,
    [DECIDE]: [
      waiting(planFor(second)),
      waiting(planFor(first, second)),
      { status: 200, body: { outcome: 'completed' } },
    ],
  })
  await openRequest()
  await press('Remove step 1')
  await screen.findByRole('button', { name: 'Restore step' })
  expect(screen.queryByText('Update 101.')).toBeNull()
  expect(screen.queryByRole('button', { name: /^Remove step/ })).toBeNull()
  await press('Restore step')
  await waitFor(() => expect(screen.getByRole('status').textContent).toBe(''))
  await press('Approve')

  await waitFor(() =>
    expect(getPosts(requests)).toEqual([
      { decision: 'approve', args: { title: 'Edited job', steps: [second] } },
      { decision: 'approve', args: { title: 'Edited job', steps: [first, second] } },
      { decision: 'approve', seen: 'new' },
    ]),
  )
})

it('keeps a refused edit in its form, and leaves untouched values as they are', async () => {
  const requests = mockFetch({
    ...routes,
    [DECIDE]: problemResponse(400, 'DENY_ARGS', 'Step 1: No such guest.'),
  })
  await openRequest()
  await press('Edit step 1')
  fireEvent.change(await screen.findByLabelText('Guest'), { target: { value: 'nobody' } })
  await press('Review new plan')

  expect((await screen.findByRole('alert')).textContent).toBe('Step 1: No such guest.')
  expect(screen.getByLabelText('Guest')).toHaveProperty('value', 'nobody')
  expect(screen.getByLabelText('Description')).toHaveProperty('value', first.args.description)
  const edited = { ...first, args: { ...first.args, guest: 'nobody' } }
  expect(getPosts(requests)).toEqual([
    { decision: 'approve', args: { title: 'Edited job', steps: [edited, second] } },
  ])
})

it('cannot approve or remove another step while the new plan is awaited', async () => {
  await openRequest()
  const send = vi.fn(() => new Promise(() => {}))
  vi.stubGlobal('fetch', send)
  await press('Remove step 1')
  await screen.findByText('Planning…')
  await press('Remove step 2')
  expect(screen.getByRole('button', { name: 'Approve' })).toHaveProperty('disabled', true)
  expect(send).toHaveBeenCalledTimes(1)
})

it.each([
  ['truncated', '{"title":"Tidy up","steps":[{"to…'],
  [
    'redacted',
    JSON.stringify({ title: 'Tidy up', steps: [{ ...first, args: { description: 'key=[redacted]' } }] }),
  ],
])('offers no edit that would send %s arguments', async (_, json) => {
  await openRequest({ ...planFor(first, second), arguments: json })
  expect(screen.queryByRole('button', { name: /^(Edit|Remove)/ })).toBeNull()
  expect(screen.getByText(/cannot be edited/)).toBeTruthy()
})

it('keeps the plan of the user’s own job if a removal is refused, and confirms the next one', async () => {
  const requests = mockFetch({
    ...routes,
    [EXECUTE]: [
      { status: 200, body: { verdict: 'DENY_STATE', why: 'Step 1: It is stopped.' } },
      planned(planFor(first)),
      { status: 200, body: { outcome: 'completed' } },
    ],
  })
  await openOwn()
  await press('Remove step 1')
  expect((await screen.findByRole('alert')).textContent).toContain('Step 1: It is stopped.')
  expect(screen.getAllByRole('listitem')).toHaveLength(2)
  await press('Remove step 2')
  await screen.findByRole('button', { name: 'Restore step' })
  await press('Run job')

  await waitFor(() =>
    expect(getPosts(requests)[2]).toEqual({
      tool: 'run_job',
      args: { title: 'Edited job', steps: [first] },
      confirmed: true,
      seen: 'new',
    }),
  )
})

it('removes a step from a schedule and keeps its timing', async () => {
  const requests = mockFetch({ ...routes, [EXECUTE]: planned(planFor(first)) })
  const schedule = { tool: 'run_job', schedule: '0 2 * * *' }
  await openOwn('create_schedule', { ...schedule, args: { title: 'Tidy up', steps: [first, second] } })
  expect(screen.queryByRole('button', { name: 'Start later…' })).toBeNull()
  await press('Remove step 2')
  await waitFor(() =>
    expect(getPosts(requests)).toEqual([
      {
        tool: 'create_schedule',
        args: { ...schedule, args: { title: 'Edited job', steps: [first] } },
        dryRun: true,
      },
    ]),
  )
})
