import type { Column, Sort } from '../../../components/table/columns.ts'
import type { QueryParams } from '../../../hooks/useQueryParams.ts'
import { compareText } from '../../../lib/compareText.ts'
import { hasBackupState } from '../../backups/backupStates.ts'
import { getGuestStatus } from '../../clusters/resources/guestFacts.ts'
import type { GuestRow } from './guestRows.ts'

/** The filter's query parameters. An empty value matches every guest. */
export const NO_FILTER = { q: '', status: '', type: '', node: '', pool: '', tag: '', backup: '' }

export type GuestFilter = Readonly<typeof NO_FILTER>

const DEFAULT_SORT: Sort = { id: 'id', desc: false }

export const readFilter = (params: QueryParams): GuestFilter => ({
  q: params.q ?? '',
  status: params.status ?? '',
  type: params.type ?? '',
  node: params.node ?? '',
  pool: params.pool ?? '',
  tag: params.tag ?? '',
  backup: params.backup ?? '',
})

/** Parses `cpu` (ascending) or `-cpu` (descending). An unknown column gives the default order. */
export function parseSort<T>(text: string | undefined, columns: readonly Column<T>[]): Sort {
  const desc = text?.startsWith('-') ?? false
  const id = desc ? text?.slice(1) : text
  const column = columns.find((each) => each.id === id && each.value)
  return column ? { id: column.id, desc } : DEFAULT_SORT
}

export const formatSort = ({ id, desc }: Sort): string => (desc ? `-${id}` : id)

const searchTexts = new WeakMap<GuestRow, string>()

function matchesSearch(row: GuestRow, words: readonly string[]): boolean {
  const text = searchTexts.get(row) ?? buildSearchText(row)
  return words.every((word) => text.includes(word))
}

function buildSearchText(row: GuestRow): string {
  const { name, vmid, node, pool, tags } = row.guest
  const addresses = row.ip?.addresses.join(' ') ?? ''
  const text = `${name} ${vmid} ${node} ${pool ?? ''} ${tags.join(' ')} ${addresses}`.toLowerCase()
  searchTexts.set(row, text)
  return text
}

export function filterGuests(rows: readonly GuestRow[], filter: GuestFilter): readonly GuestRow[] {
  const words = filter.q.toLowerCase().split(/\s+/).filter(Boolean)
  return rows.filter((row) => {
    const { guest } = row
    return (
      (filter.status === '' || getGuestStatus(guest) === filter.status) &&
      (filter.type === '' || guest.type === filter.type) &&
      (filter.node === '' || guest.node === filter.node) &&
      (filter.pool === '' || guest.pool === filter.pool) &&
      (filter.tag === '' || guest.tags.includes(filter.tag)) &&
      (filter.backup === '' || hasBackupState(row.backup, filter.backup)) &&
      (words.length === 0 || matchesSearch(row, words))
    )
  })
}

/** The values that occur in the rows. */
export function getFilterOptions(rows: readonly GuestRow[]) {
  const statuses = new Set<string>()
  const nodes = new Set<string>()
  const pools = new Set<string>()
  const tags = new Set<string>()
  for (const { guest } of rows) {
    statuses.add(getGuestStatus(guest))
    nodes.add(guest.node)
    if (guest.pool) {
      pools.add(guest.pool)
    }
    for (const tag of guest.tags) {
      tags.add(tag)
    }
  }
  const sorted = (values: Set<string>) => [...values].sort(compareText)
  return { status: sorted(statuses), node: sorted(nodes), pool: sorted(pools), tag: sorted(tags) }
}
