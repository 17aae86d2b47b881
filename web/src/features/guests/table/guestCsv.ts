import type { Column, Sort } from '../../../components/table/columns.ts'
import { compareText } from '../../../lib/compareText.ts'
import type { CsvValue } from '../../../lib/csv.ts'
import {
  formatGuestType,
  getDiskUsed,
  getGuestStatus,
  isActive,
} from '../../clusters/resources/guestFacts.ts'
import type { GuestRow } from './guestRows.ts'

const FIELDS: Readonly<Record<string, (row: GuestRow) => CsvValue>> = {
  Cluster: (row) => row.cluster,
  ID: ({ guest }) => guest.vmid,
  Name: ({ guest }) => guest.name,
  Type: ({ guest }) => formatGuestType(guest),
  Status: ({ guest }) => getGuestStatus(guest),
  Node: ({ guest }) => guest.node,
  Pool: ({ guest }) => guest.pool,
  Tags: ({ guest }) => guest.tags.join(' '),
  'CPU (%)': ({ guest }) => (guest.cpu === null ? null : Math.round(guest.cpu * 1_000) / 10),
  Cores: ({ guest }) => guest.maxCpu,
  'Memory used (bytes)': ({ guest }) => guest.memory,
  'Memory size (bytes)': ({ guest }) => guest.maxMemory,
  'Disk used (bytes)': ({ guest }) => getDiskUsed(guest),
  'Disk size (bytes)': ({ guest }) => guest.maxDisk,
  'Network in (bytes/s)': ({ guest }) => guest.netIn,
  'Network out (bytes/s)': ({ guest }) => guest.netOut,
  Started: ({ guest }) => (isActive(guest) ? guest.startedAt : null),
  'IP addresses': ({ ip }) => ip?.addresses.join(' '),
  'HA state': ({ guest }) => guest.haState,
  'Backup status': ({ backup }) => backup?.state,
  'Last backup': ({ backup }) => backup?.lastBackupAt,
}

function sortRows(
  rows: readonly GuestRow[],
  columns: readonly Column<GuestRow>[],
  sort: Sort,
): readonly GuestRow[] {
  const getValue = columns.find(({ id }) => id === sort.id)?.value
  const direction = sort.desc ? -1 : 1
  return [...rows].sort((leftRow, rightRow) => {
    const left = getValue?.(leftRow)
    const right = getValue?.(rightRow)
    if (left == null || right == null) {
      return Number(left == null) - Number(right == null)
    }
    if (typeof left === 'number' && typeof right === 'number') {
      return direction * (left - right)
    }
    return direction * compareText(String(left), String(right))
  })
}

/** The header and one line per guest, in the table's sort order. Hidden columns are included. */
export function toGuestCsvRows(
  rows: readonly GuestRow[],
  columns: readonly Column<GuestRow>[],
  sort: Sort,
): CsvValue[][] {
  const getters = Object.values(FIELDS)
  return [
    Object.keys(FIELDS),
    ...sortRows(rows, columns, sort).map((row) => getters.map((getValue) => getValue(row))),
  ]
}
