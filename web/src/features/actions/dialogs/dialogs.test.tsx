import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildGuest } from '../../../../tests/support/clusterFixtures.ts'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { buildPlan, buildTool, buildWarning } from '../../../../tests/support/toolFixtures.ts'
import ActionHost from '../../../app/shell/ActionHost.tsx'
import { useConnectionStore } from '../../../lib/api/connectionStore.ts'
import { useSessionStore } from '../../auth/store.ts'
import { clusterFromView } from '../../clusters/clusterState.ts'
import { setCluster } from '../../clusters/store.ts'
import { ActionButton } from '../buttons/ActionButton.tsx'
import '../../../app/shell/DialogSwitch.tsx'
import { type ActionDialog, openActionDialog } from '../dialogStore.ts'
import { runTool } from '../runs/runTool.ts'
import { useToolRunStore } from '../store.ts'

// Without the delay, each edit is planned at once. The plan still arrives asynchronously.
vi.mock('../../../hooks/useDebouncedValue.ts', () => ({ useDebouncedValue: (value: unknown) => value }))

const EXECUTE = 'POST /api/tools/execute'
const GUEST = 'GET /api/clusters/lab/guests/100'
const ok = (body: unknown) => ({ status: 200, body })
const planned = (planDigest: string, verdict = 'NEEDS_HUMAN') =>
  ok({
    outcome: 'planned',
    verdict,
    seen: planDigest,
    plan: buildPlan({
      tool: 'update_guest',
      summary: `Plan ${planDigest}`,
      warningDetails: [buildWarning('A safety snapshot is taken first.', 'note')],
    }),
  })
const completed = ok({ outcome: 'completed', auditId: 'run', result: null })
const storage = {
  name: 'tank',
  available: true,
  content: ['images', 'rootdir', 'vztmpl', 'backup'],
  free: 2 ** 40,
}
const media = (volume: string) => [{ volume, storage: 'tank', name: volume, size: 1 }]
const settings = {
  memory: '2048',
  cores: '2',
  scsi0: 'tank:vm-100-disk-0,size=32G',
  net0: 'virtio=AA,bridge=vmbr0,tag=5',
}
const routes = {
  'GET /api/tools': ok([buildTool('update_guest', 'red', [])]),
  [`${GUEST}/config`]: ok({ entries: Object.entries(settings).map(([key, value]) => ({ key, value })) }),
  [`${GUEST}/snapshots`]: ok([
    { name: 'old', at: '2026-01-01T00:00:00Z' },
    { name: 'new', at: '2026-01-02T00:00:00Z' },
  ]),
  [`${GUEST}/backups`]: ok({ items: [{ volume: 'tank:backup/a', storage: 'tank', at: null }], unread: [] }),
  [`${GUEST}/migration-targets`]: ok({
    targets: [
      { node: 'pve2', available: true, freeMemory: 2 ** 33, cpu: 0.1, warnings: [] },
      { node: 'pve3', available: false, reason: 'The node is offline.', freeMemory: null, warnings: [] },
    ],
  }),
  'GET /api/clusters/lab/nodes/pve1/provisioning-options': ok({
    nextVmid: 101,
    storages: [storage],
    bridges: [{ name: 'vmbr0' }],
    templates: media('tank:vztmpl/debian'),
    isos: media('tank:iso/debian'),
    images: [],
    unread: [],
  }),
}

function open(dialog: ActionDialog, replies: Parameters<typeof mockFetch>[0]) {
  const requests = mockFetch({ ...routes, ...replies })
  openActionDialog(dialog)
  const { queryClient } = renderWithProviders(<ActionHost />)
  const calls = () =>
    requests.filter(({ method }) => method === 'POST').map(({ body }) => body as { dryRun?: true })
  return { queryClient, calls, executed: () => calls().filter(({ dryRun }) => !dryRun) }
}

const button = (name: string) => screen.getByRole<HTMLButtonElement>('button', { name })
const enter = async (label: string, value: string) =>
  fireEvent.change(await screen.findByLabelText(label), { target: { value } })
const edit = { kind: 'edit', cluster: 'lab', vmid: 100 } as const

async function submit(name: string) {
  await waitFor(() => expect(button(name).disabled).toBe(false))
  await act(async () => void fireEvent.click(button(name)))
}

beforeEach(() => {
  useSessionStore.setState({ role: 'operator' })
  useConnectionStore.setState({ status: 'connected' })
  useToolRunStore.setState({ runs: new Map(), dialog: null })
  setCluster(clusterFromView(buildClusterView('lab', [buildGuest(100, { name: 'web' })]), 1))
})
afterEach(() => vi.unstubAllGlobals())

it('preselects the best migration target and confirms the plan on screen', async () => {
  const { executed } = open({ ...edit, kind: 'migrate' }, { [EXECUTE]: [planned('a'), completed] })
  await screen.findByText('Plan a')
  expect(screen.getByLabelText('pve3')).toHaveProperty('disabled', true)
  expect(screen.getByText('The node is offline.')).toBeTruthy()
  await submit('Migrate')
  expect(executed()).toEqual([
    {
      tool: 'migrate_guest',
      args: { guest: 100, target_node: 'pve2', cluster: 'lab' },
      confirmed: true,
      seen: 'a',
    },
  ])
  await waitFor(() => expect(useToolRunStore.getState().dialog).toBeNull())
})

it('never confirms values whose plan has not been shown', async () => {
  const { executed } = open(edit, { [EXECUTE]: [planned('a'), planned('b'), completed] })
  expect(await screen.findByLabelText('Memory (GiB)')).toHaveProperty('value', '2')
  await enter('Memory (GiB)', '4')
  await screen.findByText('Plan a')
  await screen.findByText(/safety snapshot/)

  fireEvent.change(screen.getByLabelText('Memory (GiB)'), { target: { value: '6.5' } })
  expect(button('Save').disabled).toBe(true)
  fireEvent.submit(button('Save').form as HTMLFormElement)
  await screen.findByText('Plan b')
  expect(executed()).toEqual([])

  await submit('Save')
  expect(executed()).toEqual([
    {
      tool: 'update_guest',
      args: { guest: 100, memory_mib: 6_656, cluster: 'lab' },
      confirmed: true,
      seen: 'b',
    },
  ])
})

it.each(['lots', '-1', '0', '1e3', '99999', ''])('rejects "%s" GiB at the field', async (value) => {
  const { calls } = open(edit, {})
  await enter('Memory (GiB)', value)
  expect(screen.getByLabelText('Memory (GiB)').getAttribute('aria-invalid')).toBe('true')
  expect(button('Save').disabled).toBe(true)
  expect(calls()).toEqual([])
})

it('moves the focus to the invalid field', async () => {
  open(edit, {})
  await enter('Memory (GiB)', 'lots')
  screen.getByLabelText('Tags').focus()
  fireEvent.click(button('Show field'))
  expect(document.activeElement).toBe(screen.getByLabelText('Memory (GiB)'))
})

it('shows a server error at its field, or for the dialog when no field matches', async () => {
  const refusal = (argument: string) => ({
    status: 400,
    body: { code: 'DENY_ARGS', detail: `Bad ${argument}.`, argument },
  })
  open(edit, { [EXECUTE]: [refusal('tags'), refusal('guest')] })
  await enter('Tags', 'a!')
  await screen.findByText('Bad tags.')
  expect(screen.getByLabelText('Tags').getAttribute('aria-invalid')).toBe('true')
  expect(screen.queryByRole('alert')).toBeNull()
  await enter('Tags', 'a')
  expect((await screen.findByRole('alert')).textContent).toBe('Bad guest.')
  expect(button('Save').disabled).toBe(true)
})

it('shows a next step instead of the verdict when a refusal has no reason', async () => {
  open(edit, { [EXECUTE]: planned('a', 'DENY_STATE') })
  await enter('Tags', 'a')
  const alert = await screen.findByRole('alert')
  expect(alert.textContent).toContain('ask an administrator')
  expect(alert.textContent).not.toContain('DENY_STATE')
})

it('stays open with a new plan when the target changed before submitting', async () => {
  const changed = problemResponse(409, 'DENY_STATE', 'web (100) has changed.')
  const { executed } = open(
    { ...edit, kind: 'migrate' },
    { [EXECUTE]: [planned('a'), changed, planned('b'), completed] },
  )
  await submit('Migrate')
  await screen.findByText('Plan b')
  expect(screen.getByRole('alert').textContent).toContain('web (100) has changed.')
  await submit('Migrate')
  expect(executed()).toMatchObject([{ seen: 'a' }, { seen: 'b' }])
})

it('creates a container from defaults, and keeps its password out of query keys and the store', async () => {
  const { executed, queryClient } = open(
    { kind: 'createContainer', cluster: 'lab', node: 'pve1' },
    { [EXECUTE]: planned('a') },
  )
  await enter('Root password', ' throwaway ')
  await enter('Name', 'wiki')
  await screen.findByText('Plan a')
  expect(
    JSON.stringify(
      queryClient
        .getQueryCache()
        .findAll()
        .map(({ queryKey }) => queryKey),
    ),
  ).not.toContain('throwaway')
  await submit('Create container')
  const args = {
    name: 'wiki',
    password: ' throwaway ',
    template: 'tank:vztmpl/debian',
    storage: 'tank',
    memory_mib: 512,
  }
  expect(executed()).toMatchObject([{ tool: 'create_container', args }])
  await waitFor(() => expect(useToolRunStore.getState().runs.size).toBe(1))
  expect(JSON.stringify([...useToolRunStore.getState().runs])).not.toContain('throwaway')
})

it('keeps input while another section is shown, and returns to it after saving', async () => {
  const { executed } = open(edit, { [EXECUTE]: [planned('a'), planned('b'), completed, planned('c')] })
  await enter('Memory (GiB)', '4')
  await screen.findByText('Plan a')
  fireEvent.click(screen.getByLabelText('Disks'))
  await screen.findByText(/Not saved yet: General/)
  await enter('Space to add (GiB)', '8')
  await submit('Resize disk')

  expect(executed()).toMatchObject([{ tool: 'resize_disk', args: { disk: 'scsi0', add_gib: 8 } }])
  expect(await screen.findByLabelText('Memory (GiB)')).toHaveProperty('value', '4')
  expect(screen.queryByText(/Not saved yet/)).toBeNull()
})

it('preselects a target storage for a node that lacks a storage of the guest', async () => {
  const target = {
    node: 'pve2',
    available: false,
    freeMemory: null,
    warnings: [],
    suggestedStorage: 'tank',
    storages: [storage],
  }
  const { executed } = open(
    { ...edit, kind: 'migrate' },
    { [`${GUEST}/migration-targets`]: ok({ targets: [target] }), [EXECUTE]: [planned('a'), completed] },
  )
  await screen.findByText('Plan a')
  await submit('Migrate')
  expect(executed()).toMatchObject([{ args: { target_node: 'pve2', target_storage: 'tank' } }])
})

it('removes a VLAN tag and sends no other network setting', async () => {
  const { executed } = open(edit, { [EXECUTE]: [planned('a'), completed] })
  fireEvent.click(await screen.findByLabelText('Network'))
  await enter('VLAN tag', '')
  await submit('Save')
  expect(executed()).toEqual([
    {
      tool: 'set_network_interface',
      args: { guest: 100, device: 'net0', vlan: 0, cluster: 'lab' },
      confirmed: true,
      seen: 'a',
    },
  ])
})

it.each([
  [{ ...edit, kind: 'clone' }, 'Clone', 'clone_guest', { name: 'web-clone', full: true }],
  [{ ...edit, kind: 'rollback' }, 'Roll back', 'rollback_snapshot', { name: 'new' }],
  [{ ...edit, kind: 'backup' }, 'Back up now', 'backup_guest', { mode: 'snapshot', prune: false }],
  [
    { ...edit, kind: 'snapshot' },
    'Take snapshot',
    'create_snapshot',
    { name: expect.stringMatching(/^snap-\d{8}-\d{6}$/) },
  ],
  [{ ...edit, kind: 'restore' }, 'Restore', 'restore_backup', { volume: 'tank:backup/a', node: 'pve1' }],
  [{ kind: 'evacuate', cluster: 'lab', node: 'pve1' }, 'Migrate guests', 'evacuate_node', { node: 'pve1' }],
  [
    { kind: 'maintenance', cluster: 'lab', node: 'pve1' },
    'Update and reboot pve1',
    'maintain_node',
    { restart: true },
  ],
  [
    { kind: 'upgradeNode', cluster: 'lab', node: 'pve1' },
    'Update node',
    'upgrade_node',
    { node: 'pve1', security_only: false, reboot_if_needed: false },
  ],
] as const)(
  '%j needs no input, and is not confirmed when the gate allows it',
  async (dialog, label, tool, args) => {
    const { executed } = open(dialog, { [EXECUTE]: planned('a', 'ALLOW_LOGGED') })
    await submit(label)
    expect(executed()).toMatchObject([{ tool, args, confirmed: false }])
  },
)

it('lets an administrator include a protected guest in the reboot of its node', async () => {
  useSessionStore.setState({ role: 'admin' })
  const reason = 'jarvis (105) is protected: Jarvis runs on it.'
  const requests = mockFetch({
    ...routes,
    'GET /api/power/protected?cluster=lab': ok([
      { id: 'guest/105', node: 'pve1', reason, isRunning: true },
      { id: 'guest/106', node: 'pve2', reason: 'db (106) is protected.', isRunning: true },
    ]),
    [EXECUTE]: ok({ outcome: 'planned', verdict: 'DENY_PROTECTED', why: 'Refused.' }),
  })
  renderWithProviders(<ActionHost />)

  await act(() =>
    runTool({ title: 'Reboot pve1', tool: 'reboot_node', args: { node: 'pve1', cluster: 'lab' } }),
  )
  fireEvent.click(await screen.findByLabelText(reason))

  expect(screen.queryByLabelText('db (106) is protected.')).toBeNull()
  await waitFor(() =>
    expect(requests.at(-1)?.body).toMatchObject({ args: { include_protected: ['guest/105'] } }),
  )
})

it('disables an action that the token cannot perform, and shows the commands that grant it', async () => {
  const denial = {
    tool: 'update_guest',
    missing: [],
    reason: 'The token lacks VM.Config.CPU.',
    commands: ['pveum acl'],
  }
  mockFetch({ [`${GUEST}/denied-actions`]: ok({ actions: [denial] }) })
  renderWithProviders(
    <>
      <ActionButton cluster="lab" dialog={edit}>
        Edit…
      </ActionButton>
      <ActionHost />
    </>,
  )
  const explain = await screen.findByRole('button', { name: 'Show missing privileges' })
  expect(button('Edit…').disabled).toBe(true)
  fireEvent.click(explain)
  expect((await screen.findByRole('dialog')).textContent).toMatch(/lacks VM\.Config\.CPU.*pveum acl/)
})
