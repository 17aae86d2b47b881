import type { Change } from '../../contract/rest.gen.ts'

const MAX_SEPARATE_GUESTS = 4

/** A label such as "immich (111)" or "immich (111) on pve1". */
const isGuestRow = ({ what }: Change) => /^\S+ \(\d+\)( on \S+)?$/.test(what)

interface ChangeGroup {
  readonly change: Change
  readonly labels: string[]
}

/** In a plan for many guests, those with the same change share one row. */
export function groupChanges(changes: readonly Change[]): readonly ChangeGroup[] {
  const hasManyGuests = changes.filter(isGuestRow).length > MAX_SEPARATE_GUESTS
  const groups = new Map<string | number, ChangeGroup>()
  for (const [index, change] of changes.entries()) {
    const key = hasManyGuests && isGuestRow(change) ? JSON.stringify([change.before, change.after]) : index
    const group = groups.get(key) ?? { change, labels: [] }
    group.labels.push(change.what)
    groups.set(key, group)
  }
  return [...groups.values()]
}
