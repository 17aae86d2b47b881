import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { buildClusterView, buildNode } from '../../../../tests/support/clusterFixtures.ts'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { buildApproval, buildPlan } from '../../../../tests/support/toolFixtures.ts'
import ActionHost from '../../../app/shell/ActionHost.tsx'
import '../../../app/shell/DialogSwitch.tsx'
import type { ApprovalView } from '../../../contract/rest.gen.ts'
import { useConnectionStore } from '../../../lib/api/connectionStore.ts'
import { useSessionStore } from '../../auth/store.ts'
import { clusterFromView } from '../../clusters/clusterState.ts'
import { setCluster } from '../../clusters/store.ts'
import { openActionDialog } from '../dialogStore.ts'
import { runTool } from '../runs/runTool.ts'
import { useToolRunStore } from '../store.ts'

vi.mock('../../../hooks/useDebouncedValue.ts', () => ({ useDebouncedValue: (value: unknown) => value }))

const EXECUTE = 'POST /api/tools/execute'
const DECIDE = 'POST /api/approvals/one/decide'
const WITHDRAW = 'POST /api/approvals/one/withdraw'
const SUBMIT = 'Update node'
const ok = (body: unknown) => ({ status: 200, body })
const plan = buildPlan({ tier: 'orange', summary: 'Update 3 packages on pve1.' })
const planned = (change: object = {}) => ok({ verdict: 'NEEDS_FACTOR', seen: 'preview', plan, ...change })
const waiting = (change: Partial<ApprovalView> = {}) => ({
  status: 202,
  body: { outcome: 'waiting', approval: buildApproval({ plan, keywordRequired: true, ...change }) },
})
const completed = ok({ outcome: 'completed', auditId: 'run', result: null })
const wrong = problemResponse(403, 'NEEDS_FACTOR', 'The approval passphrase is incorrect.')

const button = (name: string) => screen.getByRole<HTMLButtonElement>('button', { name })
const enter = async (label: string, value: string) =>
  fireEvent.change(await screen.findByLabelText(label), { target: { value } })
const getRuns = () => [...useToolRunStore.getState().runs.values()]
const expectClosed = () => waitFor(() => expect(useToolRunStore.getState().dialog).toBeNull())

async function press(name: string) {
  await waitFor(() => expect(button(name).disabled).toBe(false))
  await act(async () => void fireEvent.click(button(name)))
}

const openForm = async () => openActionDialog({ kind: 'upgradeNode', cluster: 'lab', node: 'pve1' })
const openConfirmation = () =>
  runTool({ title: 'Update pve1', tool: 'upgrade_node', args: { node: 'pve1' }, confirmLabel: SUBMIT })

async function open(start: () => Promise<void>, replies: Parameters<typeof mockFetch>[0]) {
  const requests = mockFetch({
    'GET /api/keyword': ok({ set: true, lockedUntil: null }),
    [WITHDRAW]: ok({}),
    ...replies,
  })
  await start()
  renderWithProviders(<ActionHost />)
  await screen.findByRole('dialog')
  return (route: string) =>
    requests.filter(({ method, url }) => `${method} ${url}` === route).map(({ body }) => body)
}

beforeEach(() => {
  useSessionStore.setState({ role: 'admin' })
  useConnectionStore.setState({ status: 'connected' })
  useToolRunStore.setState({ runs: new Map(), dialog: null })
})
afterEach(() => vi.unstubAllGlobals())

describe.each([
  ['a form', openForm],
  ['a confirmation', openConfirmation],
])('%s', (_, start) => {
  it('takes the password that a RED plan asks for, and sends it only with the approval', async () => {
    const asking = buildPlan({ tier: 'red', asksForSecret: { argument: 'password', label: 'Password' } })
    const sent = await open(start, {
      [EXECUTE]: [
        planned({ verdict: 'NEEDS_HUMAN', plan: asking }),
        waiting({ plan: asking, keywordRequired: false }),
      ],
      [DECIDE]: completed,
    })
    await screen.findByLabelText('Password')
    expect(button(SUBMIT).disabled).toBe(true)
    await enter('Password', 'walrus')
    await press(SUBMIT)

    await expectClosed()
    expect(JSON.stringify(sent(EXECUTE))).not.toContain('walrus')
    expect(sent(DECIDE)).toEqual([{ decision: 'approve', seen: 'digest', secret: 'walrus' }])
  })

  it('takes the passphrase, and approves the same request again after a wrong one', async () => {
    const sent = await open(start, { [EXECUTE]: [planned(), waiting()], [DECIDE]: [wrong, completed] })
    await screen.findByLabelText('Approval passphrase')
    expect(button(SUBMIT).disabled).toBe(true)
    await enter('Approval passphrase', 'wrong')
    await press(SUBMIT)
    expect((await screen.findByRole('alert')).textContent).toContain('is incorrect')
    expect(screen.getByLabelText('Approval passphrase')).toHaveProperty('value', '')
    await enter('Approval passphrase', 'right')
    await press(SUBMIT)

    await expectClosed()
    expect(sent(EXECUTE)).toMatchObject([{ dryRun: true }, { confirmed: true, seen: 'preview' }])
    expect(sent(DECIDE)).toEqual([
      { decision: 'approve', seen: 'digest', keyword: 'wrong' },
      { decision: 'approve', seen: 'digest', keyword: 'right' },
    ])
    expect(sent(WITHDRAW)).toEqual([])
    expect(getRuns()).toMatchObject([{ title: 'Update pve1', outcome: 'completed' }])
  })

  it('shows a plan that differs from the preview, and asks again', async () => {
    const other = waiting({ plan: { ...plan, summary: 'Update 9 packages on pve1.' } })
    const sent = await open(start, { [EXECUTE]: [planned(), other], [DECIDE]: completed })
    await enter('Approval passphrase', 'right')
    await press(SUBMIT)
    await screen.findByText('Update 9 packages on pve1.')
    expect(screen.getByRole('alert').textContent).toContain('The plan has changed')
    expect(sent(DECIDE)).toEqual([])

    await press(SUBMIT)
    await expectClosed()
    expect(sent(DECIDE)).toEqual([{ decision: 'approve', seen: 'digest', keyword: 'right' }])
  })

  it('withdraws the request when it is cancelled', async () => {
    const sent = await open(start, { [EXECUTE]: [planned(), waiting()], [DECIDE]: wrong })
    await enter('Approval passphrase', 'wrong')
    await press(SUBMIT)
    await screen.findByRole('alert')
    await press('Cancel')
    await waitFor(() => expect(sent(WITHDRAW)).toHaveLength(1))
    expect(getRuns()).toEqual([])
  })

  it('asks for no passphrase if the gate needs none, even when none is set', async () => {
    const sent = await open(start, {
      'GET /api/keyword': ok({ set: false, lockedUntil: null }),
      [EXECUTE]: [planned({ verdict: 'NEEDS_HUMAN' }), waiting({ keywordRequired: false })],
      [DECIDE]: completed,
    })
    await press(SUBMIT)
    await expectClosed()
    expect(sent(DECIDE)).toEqual([{ decision: 'approve', seen: 'digest' }])
  })

  it('leaves the approval to a second user', async () => {
    const sent = await open(start, {
      [EXECUTE]: [planned({ twoPersons: true }), waiting({ twoPersons: true })],
    })
    await screen.findByText('A second user must approve this action.')
    expect(screen.queryByLabelText('Approval passphrase')).toBeNull()
    await press(SUBMIT)
    await expectClosed()
    expect([...sent(DECIDE), ...sent(WITHDRAW)]).toEqual([])
    expect(getRuns()).toMatchObject([{ outcome: 'waiting', approvalId: 'one' }])
  })

  it('reports an unknown result if the decision gets no answer', async () => {
    await open(start, {
      [EXECUTE]: [planned(), waiting()],
      [DECIDE]: problemResponse(502, 'X', 'Bad gateway.'),
    })
    await enter('Approval passphrase', 'right')
    await press(SUBMIT)
    await expectClosed()
    expect(getRuns()).toMatchObject([{ outcome: 'unknown' }])
  })
})

it('withdraws the request when a field changes', async () => {
  const sent = await open(openForm, { [EXECUTE]: [planned(), waiting(), planned()], [DECIDE]: wrong })
  await enter('Approval passphrase', 'wrong')
  await press(SUBMIT)
  await screen.findByRole('alert')
  fireEvent.click(screen.getByLabelText('Reboot if required'))
  await waitFor(() => expect(sent(WITHDRAW)).toHaveLength(1))
})

it('lets an administrator set a missing passphrase, and keeps the form’s values', async () => {
  const set = ok({ set: true, lockedUntil: null })
  const sent = await open(openForm, {
    'GET /api/keyword': [ok({ set: false, lockedUntil: null }), set],
    'PUT /api/keyword': set,
    [EXECUTE]: planned(),
  })
  fireEvent.click(screen.getByLabelText('Reboot if required'))
  await press('Set passphrase…')
  await enter('New passphrase', 'swordfish')
  await enter('Your password', 'secret')
  await press('Set passphrase')

  expect(await screen.findByLabelText('Approval passphrase')).toHaveProperty('value', 'swordfish')
  expect(screen.getByLabelText('Reboot if required')).toHaveProperty('checked', true)
  expect(sent('PUT /api/keyword')).toEqual([{ password: 'secret', keyword: 'swordfish' }])
  expect(sent(EXECUTE)).not.toContainEqual(expect.objectContaining({ confirmed: true }))
})

it('checks a missing privilege again, and keeps the form’s values', async () => {
  const denial = {
    tool: 'evacuate_node',
    missing: [],
    reason: 'It lacks VM.Migrate.',
    commands: ['pveum acl'],
  }
  const nodes = ['pve1', 'pve2', 'pve3'].map((name) => buildNode(name))
  setCluster(clusterFromView(buildClusterView('lab', [], { nodes }), 1))
  await open(async () => openActionDialog({ kind: 'evacuate', cluster: 'lab', node: 'pve1' }), {
    'GET /api/clusters/lab/nodes/pve1/denied-actions': [ok({ actions: [denial] }), ok({ actions: [] })],
    [EXECUTE]: planned({ verdict: 'NEEDS_HUMAN' }),
  })
  expect((await screen.findByRole('alert')).textContent).toMatch(/lacks VM\.Migrate.*pveum acl/)
  fireEvent.click(screen.getByLabelText(/^pve2/))
  await press('Check again')
  await waitFor(() => expect(button('Migrate guests').disabled).toBe(false))
  expect(screen.getByLabelText(/^pve2/)).toHaveProperty('checked', false)
})

it('opens a confirmation again with what has changed and the new plan', async () => {
  const detail = 'The plan has changed, so nothing has run. The action now also affects db (102).'
  const dryRun = (seen: string, summary: string) =>
    planned({ verdict: 'NEEDS_HUMAN', seen, plan: buildPlan({ summary }) })
  const requests = await open(openConfirmation, {
    [EXECUTE]: [
      dryRun('old', 'Stop 1 guest.'),
      { status: 409, body: { code: 'DENY_STATE', detail, cause: 'targetsChanged' } },
      dryRun('new', 'Stop 2 guests.'),
      completed,
    ],
  })
  await press(SUBMIT)

  expect((await screen.findByRole('alert')).textContent).toBe(detail)
  expect(screen.getByText('Stop 2 guests.')).toBeTruthy()
  expect(getRuns()).toEqual([])
  await press(SUBMIT)
  await waitFor(() => expect(getRuns()).toMatchObject([{ outcome: 'completed' }]))
  expect(requests(EXECUTE).at(-1)).toMatchObject({ seen: 'new' })
})

describe('if the new plan cannot be loaded', () => {
  const changed = { status: 409, body: { code: 'DENY_STATE', detail: 'Changed.', cause: 'targetsChanged' } }
  const unavailable = problemResponse(503, 'UNAVAILABLE', 'The database is busy.')
  const message = 'Nothing has run, and the new plan could not be loaded. The database is busy.'

  it('says why in the tray, and offers another attempt', async () => {
    const dryRun = planned({ verdict: 'NEEDS_HUMAN', plan: buildPlan() })
    await open(openConfirmation, { [EXECUTE]: [dryRun, changed, unavailable] })
    await press(SUBMIT)
    await waitFor(() =>
      expect(getRuns()).toMatchObject([{ outcome: 'refused', message, retry: { tool: 'upgrade_node' } }]),
    )
  })

  it('says why in a dialog that stays open', async () => {
    await open(openConfirmation, { [EXECUTE]: [planned(), changed, unavailable] })
    await enter('Approval passphrase', 'right')
    await press(SUBMIT)
    expect(await screen.findByText(message)).toBeTruthy()
  })
})
