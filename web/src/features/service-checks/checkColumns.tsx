import { Link } from '@tanstack/react-router'
import { Menu, type MenuEntry } from '../../components/overlays/Menu.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import type { Column } from '../../components/table/DataTable.tsx'
import type { ServiceCheckItem } from '../../contract/rest.gen.ts'
import { formatDate, formatMilliseconds, formatTimestamp, UNKNOWN } from '../../lib/format.ts'
import { guestPath } from '../../lib/routing/paths.ts'
import { CheckStatusBadge } from './CheckStatusBadge.tsx'
import { CHECK_KINDS } from './checkForm.ts'

type CheckColumn = Column<ServiceCheckItem>

const guestColumn: CheckColumn = {
  id: 'guest',
  header: 'Guest',
  value: (row) => row.guestName,
  cell: (row) => (
    <Link className="link" to={`${guestPath(row.cluster, row.vmid)}/checks`}>
      {row.guestName ?? 'Guest'} ({row.vmid})
    </Link>
  ),
  width: 150,
}

const clusterColumn: CheckColumn = {
  id: 'cluster',
  header: 'Cluster',
  value: (row) => row.cluster,
  width: 100,
  hideBelow: 'md',
}

const resultColumns: readonly CheckColumn[] = [
  {
    id: 'status',
    header: 'Status',
    value: (row) => row.status,
    cell: (row) => (row.enabled ? <CheckStatusBadge status={row.status} /> : <Badge>Paused</Badge>),
    width: 100,
  },
  { id: 'message', header: 'Result', cell: (row) => row.message, wrap: true },
  { id: 'kind', header: 'Type', value: (row) => CHECK_KINDS[row.kind].title, width: 140, hideBelow: 'md' },
  {
    id: 'duration',
    header: 'Duration',
    value: (row) => row.durationMs,
    cell: (row) => (row.durationMs === null ? UNKNOWN : formatMilliseconds(row.durationMs)),
    align: 'right',
    width: 90,
    hideBelow: 'md',
  },
  {
    id: 'certificate',
    header: 'Certificate expiry',
    value: (row) => row.certificateExpiresAt,
    cell: (row) => (row.certificateExpiresAt ? formatDate(row.certificateExpiresAt) : UNKNOWN),
    width: 140,
    hideBelow: 'lg',
  },
  {
    id: 'checkedAt',
    header: 'Last run',
    value: (row) => row.checkedAt,
    cell: (row) => (row.checkedAt ? formatTimestamp(row.checkedAt) : UNKNOWN),
    width: 120,
    hideBelow: 'sm',
  },
]

export function buildCheckColumns(
  cluster: string,
  vmid: number | null,
  getMenu: (check: ServiceCheckItem) => MenuEntry[],
): readonly CheckColumn[] {
  return [
    { id: 'name', header: 'Name', value: (row) => row.name, rowHeader: true, width: 160 },
    ...(vmid === null ? [guestColumn] : []),
    ...(cluster === '' ? [clusterColumn] : []),
    ...resultColumns,
    {
      id: 'actions',
      header: 'Actions',
      hideHeader: true,
      cell: (row) => <Menu label={`Actions for ${row.name}`} items={() => getMenu(row)} />,
      width: 50,
    },
  ]
}
