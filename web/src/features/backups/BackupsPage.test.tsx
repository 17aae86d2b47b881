// @vitest-environment happy-dom
import { act, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildDelta } from '../../../tests/support/clusterFixtures.ts'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { TaskView } from '../../contract/hubs.gen.ts'
import type { BackupProtection, GuestBackupCoverage } from '../../contract/rest.gen.ts'
import { useSessionStore } from '../auth/store.ts'
import { applyDelta, clusterFromView } from '../clusters/clusterState.ts'
import { setCluster } from '../clusters/store.ts'
import BackupsPage from './BackupsPage.tsx'

const COVERAGE = 'GET /api/backups/coverage?cluster=lab'

const buildItem = (vmid: number, state: BackupProtection): GuestBackupCoverage => ({
  cluster: 'lab',
  vmid,
  name: `guest-${vmid}`,
  node: 'pve1',
  type: 'vm',
  state,
  reason: null,
  protection: state,
  protectionReason: null,
  lastAttemptAt: null,
  lastError: null,
  targets: [],
  lastBackupAt: null,
  lastVerifiedAt: null,
  lastRestoreTestAt: null,
  copies: 0,
  sizeBytes: null,
  storage: null,
  lastResult: null,
  lastTask: null,
  causes: [],
  calendar: { lastDay: '2026-03-02', days: '-'.repeat(30) },
})

const respondWith = (...items: GuestBackupCoverage[]) => ({
  status: 200,
  body: { items, unavailable: [], absentGuests: [] },
})
const renderPage = () =>
  renderWithProviders(<BackupsPage cluster="lab" params={{}} />, { path: '/c/lab/backups' })
const getStatuses = () =>
  [...document.querySelectorAll('tbody td:first-child')].map((cell) => cell.textContent)

beforeEach(() => {
  vi.stubGlobal('innerWidth', 1440)
})
afterEach(() => vi.unstubAllGlobals())

it('lists guests without a backup first and links a failed backup to its log', async () => {
  useSessionStore.setState({ role: 'operator' })
  const failed = {
    ...buildItem(101, 'ok'),
    state: 'failed',
    lastError: 'The last backup failed.',
    lastResult: 'failed',
    lastTask: 'UPID:pve1:1',
  } as const
  mockFetch({ [COVERAGE]: respondWith(buildItem(100, 'ok'), failed, buildItem(102, 'none')) })
  renderPage()
  expect(await screen.findAllByText('Back up now…')).toHaveLength(3)
  expect(getStatuses()).toEqual(['No backup', 'Backed up', 'Backed up'])
  expect(screen.getByText('Last attempt failed: 1')).toBeTruthy()
  const logUrl = decodeURIComponent(screen.getByText('Failed (log)').getAttribute('href') ?? '')
  expect(logUrl).toBe('/c/lab/tasks?upid=UPID:pve1:1')
})

it('counts a guest without a backup whatever its last attempt, and shows each target', async () => {
  useSessionStore.setState({ role: 'operator' })
  const failed: GuestBackupCoverage = {
    ...buildItem(100, 'none'),
    state: 'failed',
    lastResult: 'failed',
    targets: [
      {
        storage: 'pbs',
        jobs: ['nightly'],
        protection: 'none',
        lastBackupAt: null,
        copies: 0,
        lastResult: 'failed',
        lastAttemptAt: null,
      },
    ],
  }
  mockFetch({ [COVERAGE]: respondWith(failed, { ...buildItem(101, 'none'), lastResult: 'cancelled' }) })
  renderPage()
  expect(await screen.findByText('2 guests have no backup')).toBeTruthy()
  expect(screen.getByText('Back up these 2 now…')).toBeTruthy()
  expect(screen.getByText('Cancelled')).toBeTruthy()
  expect(screen.getByTitle('0 backups. Job: nightly').textContent).toBe('pbs: no backup, failed')
})

it('shows the cause with its fix, and dates the days of the calendar', async () => {
  useSessionStore.setState({ role: 'operator' })
  const item: GuestBackupCoverage = {
    ...buildItem(100, 'ok'),
    causes: [
      { kind: 'diskExcluded', message: 'Disk scsi1 is excluded from backups.', job: null, disk: 'scsi1' },
    ],
    calendar: { lastDay: '2026-03-02', days: `${'-'.repeat(27)}dbv` },
  }
  mockFetch({ [COVERAGE]: respondWith(item) })
  renderPage()
  expect(await screen.findByText('Include disk…')).toBeTruthy()
  expect(screen.getByText('Disk scsi1 is excluded from backups.')).toBeTruthy()
  expect(screen.getByTitle('2026-02-28: Damaged')).toBeTruthy()
  expect(screen.getByTitle('2026-03-02: Verified')).toBeTruthy()
})

it('reports an unreadable cluster as unknown', async () => {
  const unavailable = [{ cluster: 'lab', storage: null, reason: 'Connection refused.' }]
  mockFetch({ [COVERAGE]: { status: 200, body: { items: [], unavailable, absentGuests: [] } } })
  renderPage()
  expect(await screen.findByText('Cluster lab: Connection refused.')).toBeTruthy()
  expect(screen.getByText('Backup status unknown')).toBeTruthy()
})

it('reloads when a backup task ends', async () => {
  const task: TaskView = {
    upid: 'UPID:pve1:1',
    node: 'pve1',
    type: 'vzdump',
    target: '100',
    user: 'root@pam',
    startedAt: '2026-01-31T12:00:00Z',
    endedAt: null,
    state: 'running',
    exitStatus: null,
  }
  const cluster = clusterFromView(buildClusterView('lab', [], { tasks: [task] }), 1)
  setCluster(cluster)
  mockFetch({ [COVERAGE]: [respondWith(buildItem(100, 'none')), respondWith(buildItem(100, 'ok'))] })
  renderPage()
  await waitFor(() => expect(getStatuses()).toEqual(['No backup']))
  act(() => setCluster(applyDelta(cluster, buildDelta({ tasks: [{ ...task, state: 'ok' }] }), 2)))
  await waitFor(() => expect(getStatuses()).toEqual(['Backed up']))
})
