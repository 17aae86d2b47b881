import { File, Folder, HardDrive } from 'lucide-react'
import { useMemo } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import type { BackupDirectory, BackupEntry } from '../../../contract/rest.gen.ts'
import { formatBytes } from '../../../lib/format.ts'
import { formatBackupTime } from '../formatBackupTime.ts'

interface Props {
  readonly directory: BackupDirectory
  readonly filter: string
  readonly downloading: boolean
  readonly onFilterChange: (filter: string) => void
  readonly onOpen: (entry: BackupEntry) => void
  readonly onDownload: (entry: BackupEntry) => void
}

/** The table virtualizes longer lists against the window, which does not scroll behind a dialog. */
const MAX_ROWS = 100

const getRowId = ({ path }: BackupEntry) => path

function EntryName({ entry, onOpen }: { readonly entry: BackupEntry; readonly onOpen: Props['onOpen'] }) {
  if (entry.kind !== 'disk' && entry.kind !== 'directory') {
    return (
      <>
        <File size={14} aria-hidden /> {entry.name}
      </>
    )
  }
  const Icon = entry.kind === 'disk' ? HardDrive : Folder
  return (
    <button type="button" className="link" onClick={() => onOpen(entry)}>
      <Icon size={14} aria-hidden /> {entry.name}
    </button>
  )
}

export function BackupEntryTable({
  directory,
  filter,
  downloading,
  onFilterChange,
  onOpen,
  onDownload,
}: Props) {
  const matches = useMemo(
    () => directory.entries.filter(({ name }) => name.toLowerCase().includes(filter.trim().toLowerCase())),
    [directory, filter],
  )
  const rows = useMemo(() => matches.slice(0, MAX_ROWS), [matches])
  const columns = useMemo<readonly Column<BackupEntry>[]>(
    () => [
      {
        id: 'name',
        header: 'Name',
        cell: (entry) => <EntryName entry={entry} onOpen={onOpen} />,
        rowHeader: true,
        wrap: true,
      },
      {
        id: 'size',
        header: 'Size',
        cell: ({ sizeBytes }) => formatBytes(sizeBytes),
        align: 'right',
        width: 90,
      },
      {
        id: 'modified',
        header: 'Modified',
        cell: ({ modifiedAt }) => (modifiedAt === null ? '—' : formatBackupTime(modifiedAt)),
        width: 150,
        hideBelow: 'sm',
      },
      {
        id: 'actions',
        header: 'Actions',
        cell: (entry) => {
          const label = entry.kind === 'file' ? 'Download' : 'Download ZIP'
          return (
            entry.kind !== 'disk' &&
            entry.kind !== 'other' && (
              <button
                type="button"
                className="btn btn-small"
                aria-label={`${label} ${entry.name}`}
                disabled={downloading}
                onClick={() => onDownload(entry)}
              >
                {label}
              </button>
            )
          )
        },
        align: 'right',
        width: 130,
        hideHeader: true,
      },
    ],
    [downloading, onOpen, onDownload],
  )
  return (
    <>
      <Field
        label="Filter by name"
        type="search"
        value={filter}
        onChange={(event) => onFilterChange(event.target.value)}
      />
      <DataTable
        label="Files in the backup"
        rows={rows}
        columns={columns}
        getRowId={getRowId}
        empty={directory.total === 0 ? 'Empty directory' : 'No results'}
      />
      {matches.length > rows.length && (
        <p className="dim">
          Showing {rows.length} of {matches.length} entries. Filter by name to find the others.
        </p>
      )}
      {directory.total > directory.entries.length && (
        <p className="dim">
          Only {directory.entries.length} of {directory.total} entries were loaded. Download the directory to
          get all of them.
        </p>
      )}
    </>
  )
}
