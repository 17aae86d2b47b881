import { useMemo, useState } from 'react'
import { Badge } from '../../../components/status/Badge.tsx'
import { UsageBar } from '../../../components/status/UsageBar.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import type { PbsDatastoreView, PbsNamespaceView, PbsServerView } from '../../../contract/rest.gen.ts'
import { capitalize, formatDate, formatTimestamp, formatUsage, UNKNOWN } from '../../../lib/format.ts'
import { SnapshotsDialog } from './SnapshotsDialog.tsx'

interface NamespaceRow extends PbsNamespaceView {
  readonly datastore: string
  readonly path: string
}

function Usage({ store }: { readonly store: PbsDatastoreView }) {
  const { name, error, paused, sizesAreS3Cache, usedFraction } = store
  if (error !== null) {
    return paused ? capitalize(paused) : error
  }
  return (
    <>
      {sizesAreS3Cache ? (
        'On S3. The size is that of the local cache.'
      ) : (
        <UsageBar label={`Usage of ${name}`} fraction={usedFraction} />
      )}
      {paused && <p className="dim">{capitalize(paused)}</p>}
    </>
  )
}

function Status({ store }: { readonly store: PbsDatastoreView }) {
  if (store.paused) {
    return <Badge tone="neutral">Paused</Badge>
  }
  return store.error === null ? <Badge tone="ok">Available</Badge> : <Badge tone="bad">Unavailable</Badge>
}

const datastoreColumns: readonly Column<PbsDatastoreView>[] = [
  { id: 'name', header: 'Datastore', value: (row) => row.name, rowHeader: true },
  { id: 'status', header: 'Status', cell: (row) => <Status store={row} />, width: 120, hideBelow: 'sm' },
  {
    id: 'usage',
    header: 'Usage',
    value: (row) => row.usedFraction,
    cell: (row) => <Usage store={row} />,
    wrap: true,
    width: 320,
  },
  {
    id: 'used',
    header: 'Used',
    value: (row) => row.usedBytes,
    cell: (row) => formatUsage(row.usedBytes, row.totalBytes),
    align: 'right',
    width: 150,
    hideBelow: 'sm',
  },
  {
    id: 'full',
    header: 'Estimated full',
    value: (row) => row.estimatedFullAt,
    cell: (row) => (row.estimatedFullAt ? formatDate(row.estimatedFullAt) : UNKNOWN),
    width: 140,
  },
  {
    id: 'deduplication',
    header: 'Deduplication',
    value: (row) => row.deduplicationFactor,
    cell: (row) => row.deduplicationFactor?.toFixed(1) ?? UNKNOWN,
    align: 'right',
    width: 130,
    hideBelow: 'md',
  },
]

const countColumn = { align: 'right', descFirst: true, width: 110 } as const

const getNamespaceColumns = (onOpen: (row: NamespaceRow) => void): readonly Column<NamespaceRow>[] => [
  {
    id: 'path',
    header: 'Namespace',
    value: (row) => row.path,
    cell: (row) =>
      row.error === null ? (
        <button type="button" className="link" onClick={() => onOpen(row)}>
          {row.path}
        </button>
      ) : (
        `${row.path}: ${row.error}`
      ),
    rowHeader: true,
    wrap: true,
  },
  { ...countColumn, id: 'groups', header: 'Groups', value: (row) => row.groups, hideBelow: 'sm' },
  { ...countColumn, id: 'snapshots', header: 'Snapshots', value: (row) => row.snapshots },
  { ...countColumn, id: 'verified', header: 'Verified', value: (row) => row.verified, hideBelow: 'sm' },
  { ...countColumn, id: 'damaged', header: 'Damaged', value: (row) => row.failedVerification },
  {
    id: 'last',
    header: 'Last backup',
    value: (row) => row.lastBackupAt,
    cell: (row) => (row.lastBackupAt ? formatTimestamp(row.lastBackupAt) : UNKNOWN),
    width: 170,
    hideBelow: 'md',
  },
]

function getNamespaceTone({ error, failedVerification }: NamespaceRow) {
  if (error !== null) {
    return 'warn'
  }
  return failedVerification ? 'bad' : undefined
}

/** A server's datastores and their namespaces. A namespace opens its snapshots. */
export function DatastoreTables({ server }: { readonly server: PbsServerView }) {
  const [opened, setOpened] = useState<NamespaceRow | null>(null)
  const columns = useMemo(() => getNamespaceColumns(setOpened), [])
  const namespaces = useMemo(
    () =>
      server.datastores.flatMap(({ name: datastore, namespaces }) =>
        namespaces.map((ns) => ({ ...ns, datastore, path: ns.name ? `${datastore}/${ns.name}` : datastore })),
      ),
    [server.datastores],
  )
  return (
    <>
      <DataTable
        label={`Datastores of ${server.name}`}
        rows={server.datastores}
        columns={datastoreColumns}
        getRowId={(row) => row.name}
        rowTone={(row) => (row.error === null || row.paused ? undefined : 'warn')}
        empty="No datastores"
      />
      {namespaces.length > 0 && (
        <DataTable
          label={`Namespaces of ${server.name}`}
          rows={namespaces}
          columns={columns}
          getRowId={(row) => row.path}
          rowTone={getNamespaceTone}
        />
      )}
      {opened && (
        <SnapshotsDialog
          serverKey={server.key}
          title={`Snapshots in ${opened.path}`}
          datastore={opened.datastore}
          ns={opened.name}
          onClose={() => setOpened(null)}
        />
      )}
    </>
  )
}
