import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import type { PbsSnapshotView, PbsVerification } from '../../../contract/rest.gen.ts'
import { formatBytes, formatTimestamp, UNKNOWN } from '../../../lib/format.ts'
import { getSnapshots, PBS_QUERY_KEY } from './api.ts'

interface Props {
  readonly serverKey: string
  readonly title: string
  readonly datastore: string
  readonly ns: string
  readonly onClose: () => void
}

const verifications: Readonly<Record<PbsVerification, { label: string; tone: BadgeTone }>> = {
  none: { label: 'Not verified', tone: 'neutral' },
  ok: { label: 'Verified', tone: 'ok' },
  failed: { label: 'Failed', tone: 'bad' },
}

const columns: readonly Column<PbsSnapshotView>[] = [
  {
    id: 'group',
    header: 'Group',
    value: (row) => row.group,
    cell: (row) => (row.protected ? `${row.group} (protected)` : row.group),
    rowHeader: true,
  },
  { id: 'time', header: 'Time', value: (row) => row.time, cell: (row) => formatTimestamp(row.time) },
  {
    id: 'size',
    header: 'Size',
    value: (row) => row.sizeBytes,
    cell: (row) => formatBytes(row.sizeBytes),
    align: 'right',
    hideBelow: 'sm',
  },
  {
    id: 'verification',
    header: 'Verification',
    value: (row) => row.verification,
    cell: ({ verification }) => (
      <Badge tone={verifications[verification].tone}>{verifications[verification].label}</Badge>
    ),
  },
  {
    id: 'verifiedAt',
    header: 'Checked',
    value: (row) => row.verifiedAt,
    cell: (row) => (row.verifiedAt ? formatTimestamp(row.verifiedAt) : UNKNOWN),
    hideBelow: 'sm',
  },
]

export function SnapshotsDialog({ serverKey, title, datastore, ns, onClose }: Props) {
  const [search, setSearch] = useState('')
  const [failed, setFailed] = useState(false)
  const query = { datastore, ns, search, failed }
  const snapshots = useQuery({
    queryKey: [...PBS_QUERY_KEY, serverKey, 'snapshots', query],
    queryFn: () => getSnapshots(serverKey, query),
    placeholderData: keepPreviousData,
  })
  return (
    <TitledDialog title={title} wide onClose={onClose}>
      <div className="stack">
        <Field
          label="Filter by group"
          placeholder="vm/100"
          maxLength={100}
          value={search}
          onChange={(event) => setSearch(event.target.value)}
        />
        <Checkbox label="Failed verification only" checked={failed} onChange={setFailed} />
        <QueryBoundary query={snapshots} subject="snapshots">
          {({ items, total }) => (
            <>
              {total > items.length && (
                <p className="dim">
                  Showing the newest {items.length} of {total}
                </p>
              )}
              <DataTable
                label="Snapshots"
                rows={items}
                columns={columns}
                getRowId={(row) => `${row.group} ${row.time}`}
                empty="No snapshots"
              />
            </>
          )}
        </QueryBoundary>
      </div>
    </TitledDialog>
  )
}
