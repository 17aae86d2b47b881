import { expect, it } from 'vitest'
import { buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import type { StorageView } from '../../contract/hubs.gen.ts'
import type { StorageOutlook } from '../../contract/rest.gen.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { buildStorageRows, sumUsage } from './storageRows.ts'
import { describeForecast } from './storageText.ts'

const buildStorage = (name: string, node: string | null): StorageView => ({
  id: node === null ? name : `${node}/${name}`,
  name,
  node,
  shared: node === null,
  type: 'dir',
  status: 'available',
  content: [],
  used: 25,
  total: 100,
  free: 70,
  missing: false,
})

const storages = [buildStorage('local', 'pve1'), buildStorage('local', 'pve3'), buildStorage('nfs', null)]
const cluster = clusterFromView({ ...buildClusterView('lab', []), storages }, 1)
const outlook: StorageOutlook = {
  id: 'nfs',
  trend: 'growing',
  growthBytesPerDay: 1,
  daysUntilFull: 75,
  nodes: [
    { node: 'pve1', status: 'unavailable' },
    { node: 'pve2', status: 'available' },
  ],
}

const summarize = (node?: string) =>
  buildStorageRows(cluster, [outlook], node).map((row) => [row.storage.id, row.status, row.usedFraction])

it.each([
  ['a directory in the same file system', buildStorage('isos', 'pve1'), 25, { used: 25, total: 100 }],
  ['a directory on another node', buildStorage('isos', 'pve2'), 25, { used: 50, total: 200 }],
  [
    'a pool of the same size',
    { ...buildStorage('tank', 'pve1'), type: 'zfspool' },
    25,
    { used: 50, total: 200 },
  ],
  ['a second new disk', buildStorage('disk2', 'pve1'), 1, { used: 2, total: 200 }],
])('sums the usage with %s', (_, other, used, expected) => {
  const pair = [buildStorage('local', 'pve1'), other].map((storage) => ({ ...storage, used }))
  const rows = buildStorageRows(clusterFromView({ ...buildClusterView('lab', []), storages: pair }, 1), [])

  expect(sumUsage(rows)).toEqual(expected)
})

it.each([
  [25_004, 100_000],
  [26_000, 200_000],
])('sums a directory with 25,000 bytes used and one with %d to a size of %d', (used, total) => {
  const pair = [
    { ...buildStorage('isos', 'pve1'), used, total: 100_000 },
    { ...buildStorage('local', 'pve1'), used: 25_000, total: 100_000 },
  ]
  const rows = buildStorageRows(clusterFromView({ ...buildClusterView('lab', []), storages: pair }, 1), [])

  expect(sumUsage(rows).total).toBe(total)
})

it('lists shared storage first', () => {
  expect(summarize().map(([id]) => id)).toEqual(['nfs', 'pve1/local', 'pve3/local'])
})

it('shows the status of a shared storage on the given node', () => {
  expect(summarize('pve1')).toEqual([
    ['nfs', 'unavailable', null],
    ['pve1/local', 'available', 0.25],
  ])
})

it('omits a shared storage that the node does not use', () => {
  expect(summarize('pve3')).toEqual([['pve3/local', 'available', 0.25]])
})

it.each([
  [0.4, { text: 'Full within a day', tone: 'bad' }],
  [1.2, { text: 'Full in 1 day', tone: 'bad' }],
  [20, { text: 'Full in 20 days', tone: 'warn' }],
  [75, { text: 'Full in 75 days' }],
  [900, { text: 'Full in over a year' }],
])('describes %s days until full', (daysUntilFull, forecast) => {
  expect(describeForecast({ ...outlook, daysUntilFull })).toEqual(forecast)
})

it('does not call a storage without history stable', () => {
  expect(describeForecast({ ...outlook, trend: 'unknown', daysUntilFull: null }).text).toBe('Not enough data')
})
