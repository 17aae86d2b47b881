import { expect, it } from 'vitest'
import type { HostConfigNode } from '../../../contract/rest.gen.ts'
import { getHostConfigStatus } from './hostConfigStatus.ts'

const checkedAt = '2026-06-01T12:00:00Z'
const id = { cluster: 'lab', node: 'pve1' }
const version = {
  ...id,
  id: 1,
  createdAt: checkedAt,
  checkedAt,
  createdBy: null,
  fileCount: 3,
  sizeBytes: 400,
}
const node: HostConfigNode = { ...id, canBackUp: true, error: null, versions: [version] }

it.each<[string, Partial<HostConfigNode>, number]>([
  ['Backed up', {}, 25],
  ['Overdue', {}, 27],
  ['Failed', { error: 'The node is unreachable.' }, 1],
  ['No backup', { versions: [] }, 1],
  ['No SSH access', { canBackUp: false }, 1],
])('shows "%s"', (label, changes, hoursLater) => {
  const now = Date.parse(checkedAt) + hoursLater * 3_600_000
  expect(getHostConfigStatus({ ...node, ...changes }, now).label).toBe(label)
})
