import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { buildApproval, buildPlan } from '../../../tests/support/toolFixtures.ts'
import ActionHost from '../../app/shell/ActionHost.tsx'
import type { ApprovalView } from '../../contract/rest.gen.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { openApprovalDialog, useToolRunStore } from '../actions/store.ts'
import { useSessionStore } from '../auth/store.ts'
import { useGateStore } from '../safety/store.ts'
import '../../app/shell/DialogSwitch.tsx'

const completed = { outcome: 'completed', verdict: 'ALLOW_LOGGED', auditId: 'run', why: null, approval: null }
const gateRoutes = {
  'GET /api/monitor/killswitch': { status: 200, body: { active: false, by: null, at: null } },
  'GET /api/break-glass': { status: 200, body: [] },
}

const open = async (approval: ApprovalView) => {
  useGateStore.setState({ pendingApprovals: [approval] })
  openApprovalDialog(approval)
  renderWithProviders(<ActionHost />)
  await screen.findByRole('dialog')
}
const press = (name: string) => act(async () => void fireEvent.click(screen.getByRole('button', { name })))
const enter = (name: string, value: string) =>
  fireEvent.change(screen.getByLabelText(name), { target: { value } })

beforeEach(() => {
  mockFetch({ 'GET /api/tools': { status: 200, body: [] } })
  useSessionStore.setState({ role: 'operator', wall: false })
  useToolRunStore.setState({ runs: new Map(), dialog: null })
  useGateStore.setState({ pendingApprovals: null, error: null, killSwitch: null })
  useClockStore.setState({ now: Date.now() })
})

afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('clears a wrong passphrase, allows a retry and sends the plan’s digest', async () => {
  const approval = buildApproval({ tier: 'orange', keywordRequired: true })
  const requests = mockFetch({
    ...gateRoutes,
    'GET /api/approvals?all=false': { status: 200, body: [approval] },
    'POST /api/approvals/one/decide': [
      problemResponse(403, 'NEEDS_FACTOR', 'That is not the approval passphrase.'),
      { status: 200, body: completed },
    ],
  })
  await open(approval)
  expect(screen.getByRole('button', { name: 'Approve' })).toHaveProperty('disabled', true)
  enter('Approval passphrase', 'wrong')
  await press('Approve')
  await waitFor(() =>
    expect(screen.getByRole('alert').textContent).toContain('Enter the approval passphrase again'),
  )
  expect(screen.getByLabelText('Approval passphrase')).toHaveProperty('value', '')
  enter('Approval passphrase', 'right')
  await press('Approve')
  await waitFor(() => expect(useToolRunStore.getState().dialog).toBeNull())
  const sent = requests.filter(({ method }) => method === 'POST').map(({ body }) => body)
  expect(sent).toEqual([
    { decision: 'approve', seen: 'digest', keyword: 'wrong' },
    { decision: 'approve', seen: 'digest', keyword: 'right' },
  ])
  expect([...useToolRunStore.getState().runs.values()]).toMatchObject([{ outcome: 'completed' }])
})

it.each([
  [false, 'btn btn-strong'],
  [true, 'btn btn-danger'],
])('makes Approve red only for a destructive request: %s', async (destructive, className) => {
  await open(buildApproval({ destructive, why: 'This action requires approval.', bareReason: '' }))
  expect(screen.getByRole('button', { name: 'Approve' }).className).toBe(className)
  expect(screen.getByRole('dialog').textContent).toContain('Expires in 5 min')
  expect(screen.getByRole('dialog').textContent).not.toContain('requires approval')
})

it('cannot approve a request that expires while open', async () => {
  const approval = buildApproval()
  await open(approval)
  expect(screen.getByRole('button', { name: 'Approve' })).toBeTruthy()
  act(() => useClockStore.setState({ now: Date.parse(approval.expiresAt) }))
  expect(screen.queryByRole('button', { name: 'Approve' })).toBeNull()
  expect(screen.getByRole('status').textContent).toContain('Nothing was changed')
})

it('cannot approve a request that another user has decided', async () => {
  await open(buildApproval())
  act(() => useGateStore.setState({ pendingApprovals: [] }))
  expect(screen.queryByRole('button', { name: 'Approve' })).toBeNull()
  expect(screen.getByRole('status').textContent).toContain('no longer pending')
})

it('names the kill switch when it denied the request', async () => {
  await open(buildApproval())
  act(() =>
    useGateStore.setState({ pendingApprovals: [], killSwitch: { active: true, by: 'bob', at: null } }),
  )
  expect(screen.queryByRole('button', { name: 'Approve' })).toBeNull()
  expect(screen.getByRole('status').textContent).toContain('kill switch')
})

it('shows the server’s expiry error when the local clock is behind', async () => {
  const approval = buildApproval()
  const requests = mockFetch({
    ...gateRoutes,
    'GET /api/approvals?all=false': { status: 200, body: [approval] },
    'POST /api/approvals/one/decide': problemResponse(409, 'DENY_EXPIRED', 'It expired at 10:00:00.'),
  })
  await open(approval)
  await press('Approve')
  await waitFor(() => expect(screen.getByRole('alert').textContent).toContain('Request the action again'))
  expect(screen.getByText(/It expired at 10:00:00/)).toBeTruthy()
  expect(requests.filter(({ method }) => method === 'POST')).toHaveLength(1)
})

it('explains that the target changed, with the server’s message', async () => {
  const approval = buildApproval()
  mockFetch({
    ...gateRoutes,
    'GET /api/approvals?all=false': { status: 200, body: [approval] },
    'POST /api/approvals/one/decide': problemResponse(409, 'DENY_STATE', 'web (101) is stopped.'),
  })
  await open(approval)
  await press('Approve')
  await waitFor(() => expect(screen.getByRole('alert').textContent).toContain('Nothing was changed'))
  expect(screen.getByText(/web \(101\) is stopped\./)).toBeTruthy()
})

it('shows the new plan after the arguments are edited', async () => {
  const approval = buildApproval()
  const edited = buildApproval({ id: 'two', plan: buildPlan({ summary: 'Force stop db (102).' }) })
  const requests = mockFetch({
    ...gateRoutes,
    'GET /api/approvals?all=false': { status: 200, body: [approval, edited] },
    'POST /api/approvals/one/decide': {
      status: 202,
      body: { ...completed, outcome: 'waiting', verdict: 'NEEDS_HUMAN', approval: edited },
    },
  })
  await open(approval)
  await press('Edit')
  fireEvent.change(screen.getByRole('textbox'), { target: { value: '{"guest":102}' } })
  await press('Review new plan')
  await waitFor(() => expect(screen.getByRole('dialog', { name: 'Force stop db (102)?' })).toBeTruthy())
  expect(requests.find(({ method }) => method === 'POST')?.body).toEqual({
    decision: 'approve',
    args: { guest: 102 },
  })
})

it('says why the new plan could not be loaded', async () => {
  const approval = buildApproval()
  mockFetch({
    ...gateRoutes,
    'GET /api/approvals?all=false': { status: 200, body: [approval] },
    'GET /api/approvals/one': { status: 503, body: { code: 'UNAVAILABLE', detail: 'The database is busy.' } },
    'POST /api/approvals/one/decide': {
      status: 409,
      body: { code: 'DENY_STATE', detail: 'Changed.', cause: 'targetsChanged' },
    },
  })
  await open(approval)
  await press('Approve')
  expect((await screen.findByRole('alert')).textContent).toBe(
    'Nothing has run, and the new plan could not be loaded. The database is busy.',
  )
})

it('shows what has changed with the new plan, and approves that plan', async () => {
  const approval = buildApproval()
  const whatChanged = ['The node of web (101) changed from pve1 to pve2.']
  const renewed = buildApproval({ seen: 'new', plan: buildPlan({ whatChanged }) })
  const requests = mockFetch({
    ...gateRoutes,
    'GET /api/approvals?all=false': { status: 200, body: [renewed] },
    'GET /api/approvals/one': { status: 200, body: renewed },
    'POST /api/approvals/one/decide': [
      { status: 409, body: { code: 'DENY_STATE', detail: 'Changed.', cause: 'targetsChanged' } },
      { status: 200, body: completed },
    ],
  })
  await open(approval)
  await press('Approve')
  await waitFor(() => expect(screen.getByRole('alert').textContent).toContain(whatChanged[0]))
  await screen.findByRole('button', { name: 'Approve' })
  await press('Approve')
  await waitFor(() => expect(useToolRunStore.getState().dialog).toBeNull())
  const sent = requests.filter(({ method }) => method === 'POST').map(({ body }) => body)
  expect(sent).toMatchObject([{ seen: 'digest' }, { seen: 'new' }])
})

it('needs the password that the plan asks for, and sends it with the approval', async () => {
  const plan = buildPlan({ asksForSecret: { argument: 'password', label: 'Password' } })
  const requests = mockFetch({
    ...gateRoutes,
    'GET /api/approvals?all=false': { status: 200, body: [] },
    'POST /api/approvals/one/decide': { status: 200, body: completed },
  })
  await open(buildApproval({ plan }))
  expect(screen.getByRole('button', { name: 'Approve' })).toHaveProperty('disabled', true)
  expect(screen.getByLabelText('Password')).toHaveProperty('type', 'password')
  enter('Password', ' walrus ')
  await press('Approve')

  await waitFor(() => expect(useToolRunStore.getState().dialog).toBeNull())
  const sent = requests.filter(({ method }) => method === 'POST').map(({ body }) => body)
  expect(sent).toEqual([{ decision: 'approve', seen: 'digest', secret: ' walrus ' }])
  expect(JSON.stringify([...useToolRunStore.getState().runs.values()])).not.toContain('walrus')
})

const buildFileConsent = (isKey: boolean) =>
  buildApproval({
    tool: 'read_file',
    tier: 'green',
    plan: buildPlan({
      summary: 'Let Claude read the content of files, starting with /etc/hosts.',
      asksForFileConsent: { recipient: { id: 'id', name: 'Claude', isKey }, isOnlyReason: true },
    }),
  })

it.each([
  ['Allow for this conversation', { decision: 'approve', seen: 'digest' }],
  ['Always allow', { decision: 'approve', seen: 'digest', always: true }],
])('gives the consent to read files with one click on %s', async (button, body) => {
  useSessionStore.setState({ role: 'admin', scope: null })
  const requests = mockFetch({
    ...gateRoutes,
    'GET /api/approvals?all=false': { status: 200, body: [] },
    'POST /api/approvals/one/decide': { status: 200, body: completed },
  })
  await open(buildFileConsent(false))
  expect(screen.getByText('Let Claude read the content of files, starting with /etc/hosts?')).toBeTruthy()
  await press(button)
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(requests.find(({ url }) => url === '/api/approvals/one/decide')?.body).toEqual(body)
})

it('offers an operator only one hour for the key of another user', async () => {
  await open(buildFileConsent(true))
  expect(screen.getByRole('button', { name: 'Allow for one hour' })).toBeTruthy()
  expect(screen.queryByRole('button', { name: 'Always allow' })).toBeNull()
})
