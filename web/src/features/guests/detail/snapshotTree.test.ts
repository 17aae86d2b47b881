import { expect, it } from 'vitest'
import type { SnapshotView } from '../../../contract/rest.gen.ts'
import { buildSnapshotTree, type SnapshotTreeNode } from './snapshotTree.ts'

const snapshot = (name: string, parent: string | null, at: string | null = null): SnapshotView => ({
  name,
  parent,
  at,
  description: null,
  memory: false,
  current: name === 'current',
})

const formatTree = (nodes: readonly SnapshotTreeNode[]): string =>
  nodes.map(({ snapshot, children }) => `${snapshot.name}(${formatTree(children)})`).join(' ')

it('nests snapshots under their parents, with the current state last', () => {
  const all = [
    snapshot('current', 'b'),
    snapshot('c', 'a', '2026-01-03T00:00:00Z'),
    snapshot('b', 'a', '2026-01-02T00:00:00Z'),
    snapshot('a', null, '2026-01-01T00:00:00Z'),
  ]
  expect(formatTree(buildSnapshotTree(all))).toBe('a(b(current()) c())')
})

it('keeps snapshots that have a missing parent or form a cycle', () => {
  expect(formatTree(buildSnapshotTree([snapshot('orphan', 'gone'), snapshot('current', 'orphan')]))).toBe(
    'orphan(current())',
  )
  const cycle = buildSnapshotTree([snapshot('x', 'y'), snapshot('y', 'x'), snapshot('z', 'z')])
  expect(cycle.map((node) => node.snapshot.name).sort()).toEqual(['x', 'y', 'z'])
})
