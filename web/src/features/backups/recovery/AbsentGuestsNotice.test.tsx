// @vitest-environment happy-dom
import { fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import type { AbsentGuest } from '../../../contract/rest.gen.ts'
import { useConnectionStore } from '../../../lib/api/connectionStore.ts'
import { runTool } from '../../actions/runs/runTool.ts'
import { useSessionStore } from '../../auth/store.ts'
import { AbsentGuestsNotice } from './AbsentGuestsNotice.tsx'
import type { RestorePlan } from './useRestorePlan.ts'

vi.mock('../../actions/runs/runTool.ts', () => ({ runTool: vi.fn() }))

const EXECUTE = 'POST /api/tools/execute'
const BACKUP_AT = '2026-03-02T02:30:00Z'

const absent: AbsentGuest[] = [100, 101, 102].map((vmid) => ({
  cluster: 'lab',
  vmid,
  type: 'vm',
  lastBackupAt: BACKUP_AT,
}))

const buildPlan = (vmids: readonly number[], rest: Partial<RestorePlan> = {}): RestorePlan => ({
  title: `Restore ${vmids.length} guests`,
  steps: vmids.map((vmid) => ({ tool: 'restore_backup', args: { new_vmid: vmid } })),
  guests: vmids.map((vmid) => ({
    vmid,
    name: `guest-${vmid}`,
    type: 'vm',
    node: 'pve1',
    backupAt: BACKUP_AT,
    warnings: [],
  })),
  remaining: [],
  leftOut: [],
  warnings: [],
  unread: [],
  ...rest,
})

const respondWith = (result: RestorePlan) => ({ status: 200, body: { outcome: 'completed', result } })
const findSubmit = () => screen.findByRole<HTMLButtonElement>('button', { name: 'Restore these guests' })

async function openDialog() {
  renderWithProviders(<AbsentGuestsNotice guests={absent} showCluster={false} />)
  fireEvent.click(await screen.findByRole('button', { name: 'Restore guests…' }))
  return findSubmit()
}

beforeEach(() => {
  useSessionStore.setState({ role: 'operator' })
  useConnectionStore.setState({ status: 'connected' })
})
afterEach(() => {
  vi.unstubAllGlobals()
  vi.mocked(runTool).mockClear()
})

it('hands the plan for the selected guests to run_job', async () => {
  mockFetch({ [EXECUTE]: respondWith(buildPlan([100, 101, 102])) })
  await openDialog()
  const selection = buildPlan([100, 102])
  const requests = mockFetch({ [EXECUTE]: respondWith(selection) })

  fireEvent.click(screen.getByLabelText('guest-101 (101)'))
  fireEvent.click(screen.getByLabelText('Start the guests in their start order'))
  await waitFor(() =>
    expect(requests.at(-1)?.body).toEqual({
      tool: 'plan_guest_restores',
      args: { guests: [100, 102], start: true, cluster: 'lab' },
    }),
  )
  fireEvent.click(await findSubmit())

  const { title, steps } = selection
  expect(runTool).toHaveBeenCalledExactlyOnceWith(
    expect.objectContaining({ tool: 'run_job', args: { title, steps } }),
  )
  expect(screen.queryByRole('dialog')).toBeNull()
})

it('says why guests are left out and what could not be read, and submits no empty job', async () => {
  const plan = buildPlan([], {
    leftOut: [
      { vmid: 100, name: 'web', type: 'vm', reason: 'pve1 has no bridge vmbr9.' },
      { vmid: 110, name: 'db', type: 'vm', reason: 'pve2 is not online.' },
    ],
    unread: [{ source: 'lab/pbs', reason: 'Connection refused.' }],
  })
  mockFetch({ [EXECUTE]: respondWith(plan) })

  expect((await openDialog()).disabled).toBe(true)
  expect(screen.getByText('Left out: pve1 has no bridge vmbr9.')).toBeTruthy()
  expect(screen.getByText('db (110) is left out: pve2 is not online.')).toBeTruthy()
  expect(screen.getByText('lab/pbs may hold more backups. Connection refused.')).toBeTruthy()
})

it('does not submit the earlier plan when the plan for a new selection fails', async () => {
  mockFetch({ [EXECUTE]: respondWith(buildPlan([100, 101, 102])) })
  await openDialog()
  mockFetch({ [EXECUTE]: { status: 200, body: { outcome: 'failed', why: 'The cluster is unreachable.' } } })

  fireEvent.click(screen.getByLabelText('guest-101 (101)'))

  expect(await screen.findByText('The cluster is unreachable.')).toBeTruthy()
  expect((await findSubmit()).disabled).toBe(true)
})

it('shows a viewer the count without the button', async () => {
  useSessionStore.setState({ role: 'viewer' })
  renderWithProviders(<AbsentGuestsNotice guests={absent} showCluster={false} />)
  expect(await screen.findByText('3 guests exist only in backups')).toBeTruthy()
  expect(screen.queryByRole('button')).toBeNull()
})
