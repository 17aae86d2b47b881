import { expect, it } from 'vitest'
import { buildClusterView, buildGuest } from '../../../../tests/support/clusterFixtures.ts'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import { toCsv } from '../../../lib/csv.ts'
import { toBackupCsvRows } from '../../backups/backupCsv.ts'
import { clusterFromView } from '../../clusters/clusterState.ts'
import { toGuestCsvRows } from './guestCsv.ts'
import { buildGuestRows, type GuestRow } from './guestRows.ts'

const columns = [{ id: 'cpu', header: 'CPU', value: (row: GuestRow) => row.guest.cpu }]

function exportGuests(guests: readonly GuestView[]) {
  const rows = buildGuestRows([clusterFromView(buildClusterView('lab', guests), 1)], [], {})
  return toGuestCsvRows(rows, columns, { id: 'cpu', desc: true })
}

const readFirstRecord = (csv: string) => csv.split('\r\n')[1]?.split(',')

it.each(['=1+1', '+1+1', '-1+1', '@SUM(A1)'])('exports the name, tag or note %s as text', (text) => {
  const guest = readFirstRecord(toCsv(exportGuests([buildGuest(100, { name: text, tags: [text] })])))
  expect(guest?.slice(0, 9)).toEqual([
    'lab',
    '100',
    `'${text}`,
    'VM',
    'running',
    'pve1',
    '',
    `'${text}`,
    '10',
  ])

  const backup = { volume: 'nfs:backup/a', storage: 'nfs', at: null, bytes: 1, notes: text, protected: false }
  expect(readFirstRecord(toCsv(toBackupCsvRows([backup])))?.at(-1)).toBe(`'${text}`)
})

it('exports in sort order, with unknown values last', () => {
  const lines = exportGuests([
    buildGuest(100, { cpu: null }),
    buildGuest(101, { cpu: 0 }),
    buildGuest(102, { cpu: 0.5 }),
  ])
  expect(lines.map((line) => line[1])).toEqual(['ID', 102, 101, 100])
})
