import { screen, within } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { StorageView } from '../../contract/hubs.gen.ts'
import type { StoragePool, StorageUsage } from './api.ts'
import { describeLayout } from './PoolDisks.tsx'
import { StoragePoolPanel } from './StoragePoolPanel.tsx'
import { StorageUsagePanel } from './StorageUsagePanel.tsx'

const buildStorage = (type: string) => ({ name: 'tank', node: 'pve1', type }) as StorageView
const noErrors = { readErrors: 0, writeErrors: 0, checksumErrors: 0 }
const emptyPool: StoragePool = { name: 'tank', summary: 'pve1 lists no disks for tank.', groups: [] }

const mockResults = (...results: readonly (StoragePool | StorageUsage)[]) =>
  mockFetch({
    'POST /api/tools/execute': results.map((result) => ({
      status: 200,
      body: { outcome: 'completed', result },
    })),
  })

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('shows the failed disk of a pool and the steps to replace it', async () => {
  const devices = [
    { ...noErrors, name: 'sda1', disk: '/dev/sda', model: 'WD Red', serial: 'A1', state: 'ONLINE' },
    { ...noErrors, name: 'sdb1', serial: 'B2', state: 'FAULTED', writeErrors: 3 },
  ]
  mockResults({
    ...emptyPool,
    health: 'DEGRADED',
    groups: [{ name: 'mirror-0', role: 'data', devices }],
    steps: [{ text: 'Swap the disk.' }, { text: 'Start the resilver.', command: 'zpool replace tank sdb1' }],
  })
  renderWithProviders(<StoragePoolPanel cluster="lab" storage={buildStorage('zfspool')} />)
  const disks = within(await screen.findByRole('list', { name: 'mirror-0' })).getAllByRole('listitem')
  expect(disks.map((disk) => disk.textContent)).toEqual([
    '/dev/sda OnlineWD Red, serial A1',
    'sdb1 Faultedserial B23 write errors',
  ])
  expect(screen.getByText('Degraded')).toBeTruthy()
  expect(screen.getByText('zpool replace tank sdb1')).toBeTruthy()
  expect(screen.getByText('Jarvis never runs these commands.')).toBeTruthy()
})

it('follows a resilver until it ends', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true })
  const requests = mockResults(
    {
      ...emptyPool,
      scan: { isResilver: true, isRunning: true, text: '', percent: 95, timeLeft: '00:01:00' },
    },
    { ...emptyPool, scan: { isResilver: true, isRunning: false, text: 'resilvered 1G' } },
  )
  renderWithProviders(<StoragePoolPanel cluster="lab" storage={buildStorage('zfspool')} />)
  const bar = await screen.findByRole('img', { name: /^Resilver in progress, 00:01:00 left: 95/ })
  expect(bar.dataset.tone).toBe('ok')
  await vi.advanceTimersByTimeAsync(10_000)
  await screen.findByText('Last scan: resilvered 1G')
  await vi.advanceTimersByTimeAsync(30_000)
  expect(requests).toHaveLength(2)
})

it('shows a missing ZFS state as unknown', async () => {
  mockResults({ ...emptyPool, dataPercent: 10 })
  renderWithProviders(<StoragePoolPanel cluster="lab" storage={buildStorage('zfspool')} />)
  expect((await screen.findByText('Unknown')).dataset.tone).toBe('neutral')
})

it('shows missing thin pool metadata as unknown', async () => {
  mockResults(emptyPool)
  renderWithProviders(<StoragePoolPanel cluster="lab" storage={buildStorage('lvmthin')} />)
  expect(await screen.findByRole('img', { name: 'Metadata: Unknown' })).toBeTruthy()
})

it('divides the space, and leaves out the parts that are unknown', async () => {
  const disk = { kind: 'disk', description: 'rootfs', createdByJarvis: false } as const
  mockResults({
    writtenBytes: 2 ** 30,
    reservedBytes: 0,
    snapshotBytes: null,
    promisedBytes: 2 ** 32,
    items: [{ ...disk, sizeBytes: 17 * 2 ** 20, configuredBytes: 2 ** 30 }],
    notShown: 0,
    advice: [],
    notes: [],
  })
  renderWithProviders(<StorageUsagePanel cluster="lab" storage={buildStorage('lvmthin')} />)
  expect(await screen.findByText(/^17(\.0)? MiB of 1(\.0+)? GiB$/)).toBeTruthy()
  const labels = screen.getAllByRole('term').map((term) => term.textContent)
  expect(labels).toEqual(['Written', 'Reserved', 'Promised to guests'])
})

it.each([
  [['mirror-0', 'mirror-1'], '2 × mirror'],
  [['raidz2-0'], 'RAIDZ2'],
  [['mirror-0', null], '2 disks'],
  [[], 'disks unknown'],
])('names the layout of the groups %j', (names, text) => {
  const groups = names.map((name) => ({
    name,
    role: 'data' as const,
    devices: [{ ...noErrors, name: 'sda' }],
  }))
  expect(describeLayout({ ...emptyPool, groups })).toBe(text)
})
