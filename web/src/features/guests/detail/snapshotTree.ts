import type { SnapshotView } from '../../../contract/rest.gen.ts'
import { compareText } from '../../../lib/compareText.ts'

export interface SnapshotTreeNode {
  readonly snapshot: SnapshotView
  readonly children: readonly SnapshotTreeNode[]
}

const compareSnapshots = (left: SnapshotView, right: SnapshotView) =>
  Number(left.current) - Number(right.current) ||
  (left.at ?? '').localeCompare(right.at ?? '') ||
  compareText(left.name, right.name)

/** Nests snapshots under their parents. A snapshot with a missing parent or in a cycle becomes a root. */
export function buildSnapshotTree(snapshots: readonly SnapshotView[]): readonly SnapshotTreeNode[] {
  const names = new Set(snapshots.map(({ name }) => name))
  const placed = new Set<string>()
  const getParent = ({ parent }: SnapshotView) => (parent !== null && names.has(parent) ? parent : null)
  const buildChildren = (parent: string | null): readonly SnapshotTreeNode[] =>
    snapshots
      .filter((snapshot) => getParent(snapshot) === parent && !placed.has(snapshot.name))
      .sort(compareSnapshots)
      .map((snapshot) => {
        placed.add(snapshot.name)
        return { snapshot, children: buildChildren(snapshot.name) }
      })
  const roots = buildChildren(null)
  const unreachable = snapshots.filter(({ name }) => !placed.has(name))
  return [...roots, ...unreachable.map((snapshot) => ({ snapshot, children: [] }))]
}
