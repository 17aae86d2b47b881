import { expect, it } from 'vitest'
import { buildGuest } from '../../../tests/support/clusterFixtures.ts'
import type { StorageUse } from './api.ts'
import { getUsageParts } from './usageParts.ts'

const guests = new Map([[100, buildGuest(100, { name: 'web' })]])
const use = (kind: StorageUse['kind'], sizeBytes: number | null, vmid = 100): StorageUse => ({
  kind,
  sizeBytes,
  vmid,
  description: '',
  createdByJarvis: false,
})
const items = [use('backups', 100), use('disk', 200), use('unusedDisk', 100), use('snapshot', null)]

it('adds up the disks of a guest, and leaves the unlisted space unexplained', () => {
  expect(getUsageParts(items, guests, { used: 800, total: 1_600 }, 3)).toEqual([
    { label: 'web (100)', fraction: 0.1875 },
    { label: 'Backups', fraction: 0.0625 },
  ])
})

it('never draws more than the used space', () => {
  const parts = getUsageParts(items, guests, { used: 200, total: 400 }, 3)
  expect(parts.map(({ fraction }) => fraction)).toEqual([0.375, 0.125])
})

it('draws nothing if the usage is unknown', () => {
  expect(getUsageParts(items, guests, { used: null, total: 400 }, 3)).toEqual([])
})
