import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildDelta } from '../../../../tests/support/clusterFixtures.ts'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { buildPlan } from '../../../../tests/support/toolFixtures.ts'
import type { TaskView } from '../../../contract/hubs.gen.ts'
import { setToolRun, type ToolRun, useToolRunStore } from '../../actions/store.ts'
import { applyDelta, clusterFromView } from '../../clusters/clusterState.ts'
import { setCluster, useClusterStore } from '../../clusters/store.ts'
import { TaskTray } from './TaskTray.tsx'

const SNAPSHOTS = 'GET /api/clusters/lab/guests/101/snapshots'

const buildRun = (change: Partial<ToolRun>): ToolRun => ({
  id: 'one',
  title: 'Start all guests of pve1',
  tool: 'bulk_start',
  args: {},
  outcome: 'completed',
  auditId: 'run',
  message: null,
  hasWarning: false,
  snapshot: null,
  ...change,
})

const showRun = (change: Partial<ToolRun>) => {
  renderWithProviders(<TaskTray />)
  act(() => setToolRun(buildRun(change)))
}

afterEach(() => {
  vi.unstubAllGlobals()
  cleanup()
  useToolRunStore.setState({ runs: new Map(), dialog: null })
  useClusterStore.setState(useClusterStore.getInitialState())
})

it.each([
  ['verified', 'Started web', 'Verified: a detail.', 'done'],
  ['notConfirmed', 'Start web', 'Not confirmed: a detail.', 'warning'],
  ['unverifiable', 'Started web', 'Cannot be verified: a detail.', 'done'],
] as const)('shows a change that is %s', async (state, title, text, icon) => {
  showRun({ title: 'Start web', verification: { state, detail: 'a detail' } })
  const entry = (await screen.findByText(text)).closest('li')
  expect(entry?.querySelector('b')?.textContent).toBe(title)
  expect(entry?.querySelector(`[aria-label="${icon}"]`)).toBeTruthy()
})

it('says that a run is partly done, and lists the result of each target', async () => {
  const message = 'Started 1 of 2 guests. Failed: web (8): It is locked. Done: db (7).'
  showRun({
    outcome: 'failed',
    message,
    summary: {
      result: 'partlyDone',
      headline: 'Started 1 of 2 guests',
      targets: [
        { target: 'db (7)', outcome: 'done', detail: null },
        { target: 'web (8)', outcome: 'failed', detail: 'It is locked.' },
      ],
    },
  })
  const entry = (await screen.findByText(message)).closest('li')
  expect(entry?.querySelector('b')?.textContent).toBe('Partly done: Start all guests of pve1')
  fireEvent.click(screen.getByRole('button', { name: /^Tasks/ }))
  expect(screen.getAllByRole('listitem', { hidden: true }).map(({ textContent }) => textContent)).toEqual(
    expect.arrayContaining(['db (7): done', 'web (8): failed (It is locked)']),
  )
})

it.each(['completed', 'refused'] as const)(
  'shows a %s call with nothing to do as neutral',
  async (outcome) => {
    const headline = 'Nothing to do: web is running'
    showRun({ title: 'Start web', outcome, summary: { result: 'nothingToDo', headline, targets: [] } })
    const entry = (await screen.findByText(`${headline}.`)).closest('li')
    expect(entry?.querySelector('b')?.textContent).toBe('Start web')
    expect(entry?.querySelector('[aria-label="nothing to do"]')).toBeTruthy()
  },
)

it('does not offer the undo of a change that was undone', async () => {
  showRun({ title: 'Edit web', isUndone: true, undo: { tool: 'update_guest', args: {} } })
  await screen.findByText('Undone: Edit web')
  expect(screen.queryByRole('button', { name: 'Undo change' })).toBeNull()
})

it('shows a warning icon for a change that has not taken effect', async () => {
  showRun({ message: 'Takes effect at the next start: memory.', hasWarning: true })
  await waitFor(() => expect(screen.getByText(/at the next start/, { selector: 'span' })).toBeTruthy())
  expect(screen.getByLabelText('warning')).toBeTruthy()
  expect(screen.queryByLabelText('done')).toBeNull()
})

it.each([
  ['Takes effect at the next start: memory.', 'pending until the next start: memory'],
  ['The change may not apply until the next start.', 'but it may not apply until the next start'],
])('says once that a change is pending: %s', async (message, clause) => {
  const detail = `the configuration of web (8) has the change, ${clause}`
  showRun({ message, hasWarning: true, isPending: true, verification: { state: 'verified', detail } })
  const text = `${message} Verified: the configuration has the change.`
  expect(await screen.findByText(text, { selector: 'span' })).toBeTruthy()
})

it('shows the commands for a missing privilege as a block to copy', async () => {
  const commands = ['pveum role add A', 'pveum acl modify / --roles A']
  showRun({ outcome: 'failed', message: 'The token lacks VM.PowerMgmt. Run this:', commands })
  await screen.findByText('The token lacks VM.PowerMgmt. Run this:')
  expect(document.querySelector('.command-snippet pre')?.textContent).toBe(
    'pveum role add A\npveum acl modify / --roles A',
  )
})

it.each([
  ['Delete snapshot', 'delete_snapshot'],
  ['Roll back', 'rollback_snapshot'],
])('offers "%s" for a safety snapshot, and asks for confirmation', async (label, tool) => {
  const requests = mockFetch({
    [SNAPSHOTS]: { status: 200, body: [{ name: 'jarvis-1a2b' }] },
    'POST /api/tools/execute': {
      status: 200,
      body: { verdict: 'NEEDS_HUMAN', plan: buildPlan(), seen: 'digest' },
    },
  })
  showRun({ args: { guest: 101, cluster: 'lab' }, snapshot: 'jarvis-1a2b' })
  fireEvent.click(await screen.findByText(label))
  await waitFor(() => expect(useToolRunStore.getState().dialog?.kind).toBe('confirm'))
  expect(requests.map(({ body }) => body).filter(Boolean)).toEqual([
    { tool, args: { guest: 101, cluster: 'lab', name: 'jarvis-1a2b' }, dryRun: true },
  ])
})

it('offers no rollback to a snapshot that is gone', async () => {
  const requests = mockFetch({ [SNAPSHOTS]: { status: 200, body: [] } })
  showRun({ args: { guest: 101, cluster: 'lab' }, snapshot: 'jarvis-1a2b' })
  await waitFor(() => expect(requests).not.toHaveLength(0))
  await waitFor(() => expect(screen.queryByText('Roll back')).toBeNull())
})

it.each([
  ['qmdelsnapshot', { status: 200, body: [] }],
  ['qmdestroy', { status: 404, body: {} }],
])('ends the offer of a rollback after a task %s in Proxmox', async (type, response) => {
  const cluster = clusterFromView(buildClusterView('lab', []), 1)
  setCluster(cluster)
  const requests = mockFetch({ [SNAPSHOTS]: [{ status: 200, body: [{ name: 'jarvis-1a2b' }] }, response] })
  showRun({ args: { guest: 101, cluster: 'lab' }, snapshot: 'jarvis-1a2b' })
  await screen.findByText('Roll back')
  await waitFor(() => expect(requests).not.toHaveLength(0))
  const at = '2026-01-31T12:00:00Z'
  const task: TaskView = {
    upid: 'UPID:pve1:1',
    node: 'pve1',
    type,
    target: '101',
    user: 'root@pam',
    startedAt: at,
    endedAt: at,
    state: 'ok',
    exitStatus: 'OK',
  }
  act(() => setCluster(applyDelta(cluster, buildDelta({ tasks: [task] }), 2)))
  await waitFor(() => expect(screen.queryByText('Roll back')).toBeNull())
})

it('no longer offers an undo that has run', async () => {
  const undo = { tool: 'update_guest', args: { guest: 101, cores: 2, undo_of: 'run' } }
  showRun({ undo })
  await screen.findByText('Undo change')
  act(() => setToolRun(buildRun({ ...undo, id: 'two', auditId: 'later' })))
  expect(screen.queryByText('Undo change')).toBeNull()
})

it('offers to restore the previous settings, and asks for confirmation', async () => {
  const requests = mockFetch({
    'POST /api/tools/execute': {
      status: 200,
      body: { verdict: 'NEEDS_HUMAN', plan: buildPlan(), seen: 'digest' },
    },
  })
  const undo = { tool: 'update_guest', args: { guest: 101, cluster: 'lab', unset: ['cores'] } }
  showRun({ undo })
  fireEvent.click(await screen.findByText('Undo change'))
  await waitFor(() => expect(useToolRunStore.getState().dialog?.kind).toBe('confirm'))
  expect(requests.map(({ body }) => body)).toEqual([{ ...undo, dryRun: true }])
})

const getShownTitles = () =>
  screen.getAllByRole('listitem').map((item) => item.querySelector('b')?.textContent)

it('keeps a failure on screen until it is dismissed', async () => {
  showRun({ title: 'Start web', outcome: 'failed', message: 'It is locked.' })
  act(() => {
    for (let index = 0; index < 30; index++) {
      setToolRun(buildRun({ id: `${index}`, title: `Start db${index}` }))
    }
  })
  await waitFor(() => expect(getShownTitles()).toEqual(['Started db29', 'Could not start web']))
  fireEvent.click(screen.getByRole('button', { name: 'Dismiss', description: 'Could not start web' }))
  expect(getShownTitles()).toEqual(['Started db29'])
})

it('shows progress, and announces only the result', async () => {
  const run = { title: 'Reboot 3 guests', message: 'Rebooting web (2 of 3)', share: 0.5 }
  showRun({ ...run, outcome: 'running' })
  await screen.findByText('Rebooting web (2 of 3)')
  expect(screen.getByRole<HTMLProgressElement>('progressbar').value).toBe(0.5)
  expect(screen.getByTestId('tray-announcement').textContent).toBe('')
  act(() => setToolRun(buildRun({ title: run.title })))
  expect(screen.getByTestId('tray-announcement').textContent).toBe('Rebooted 3 guests. Done.')
})

const failedStart = {
  outcome: 'failed',
  message: 'Starting web on pve1: no quorum.',
  step: { operation: 'Starting web on pve1', detail: 'no quorum.' },
} as const

it.each([
  [{ tool: 'backup_guest', outcome: 'unknown', isCancelled: true, message: 'x' }, 'Backup cancelled.'],
  [{ ...failedStart, title: 'Start web' }, 'No quorum.'],
  [{ ...failedStart, title: 'Restore web' }, 'Starting web on pve1: no quorum.'],
  [{ title: 'Power on pico.', tool: 'wake_node', args: { node: 'pico' } }, 'Wake-on-LAN sent to pico'],
] as const)('words the result of %o', async (change, text) => {
  showRun(change)
  expect(await screen.findByText(text)).toBeTruthy()
})

it('reports a rollback in one line, with the rest under Details', async () => {
  const message = 'ci (104): Rolled back to snapshot jarvis-1. After the update: Port 80 is closed.'
  const detail = 'the update broke ci (104), which was rolled back'
  showRun({
    title: 'Update ci (104)',
    tool: 'safe_update_guest',
    outcome: 'failed',
    message,
    verification: { state: 'notConfirmed', detail },
    summary: { result: 'undone', headline: null, targets: [] },
  })
  expect((await screen.findByText('Could not update ci (104)')).parentElement?.textContent).toBe(
    'Could not update ci (104) The update broke ci (104), which was rolled back.',
  )
  expect(screen.getByText(message).closest('details')?.open).toBe(false)
  expect(screen.getByLabelText('warning')).toBeTruthy()
})

it('shows the whole error of an update that was not rolled back', async () => {
  const message = 'ci (104): Something no longer works after the update.'
  showRun({ title: 'Update ci (104)', tool: 'safe_update_guest', outcome: 'failed', message })
  expect((await screen.findByText(message)).closest('details')).toBeNull()
  expect(screen.getByLabelText('error')).toBeTruthy()
})

it('does not mention verification for a check for updates', async () => {
  showRun({
    title: 'Check all guests for updates',
    tool: 'check_all_guests',
    message: '23 guests.',
    verification: { state: 'unverifiable', detail: 'lists look the same' },
  })
  expect(await screen.findByText('Done. 23 guests.')).toBeTruthy()
})
