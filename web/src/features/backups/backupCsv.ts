import type { BackupView, GuestBackupCoverage } from '../../contract/rest.gen.ts'
import type { CsvValue } from '../../lib/csv.ts'

export const toCoverageCsvRows = (items: readonly GuestBackupCoverage[]): CsvValue[][] => [
  [
    'Cluster',
    'ID',
    'Name',
    'Node',
    'Status',
    'Last backup',
    'Size (bytes)',
    'Target',
    'Copies',
    'Result',
    'Details',
    'Last verified',
    'Last restore test',
    'Causes',
    'Protection',
    'Last attempt',
  ],
  ...items.map((item) => [
    item.cluster,
    item.vmid,
    item.name,
    item.node,
    item.state,
    item.lastBackupAt,
    item.sizeBytes,
    item.storage,
    item.copies,
    item.lastResult,
    item.reason,
    item.lastVerifiedAt,
    item.lastRestoreTestAt,
    item.causes.map(({ message }) => message).join(' '),
    item.protection,
    item.lastAttemptAt,
  ]),
]

export const toBackupCsvRows = (backups: readonly BackupView[]): CsvValue[][] => [
  ['Created', 'Volume', 'Storage', 'Size (bytes)', 'Protected', 'Notes'],
  ...backups.map((backup) => [
    backup.at,
    backup.volume,
    backup.storage,
    backup.bytes,
    backup.protected,
    backup.notes,
  ]),
]
