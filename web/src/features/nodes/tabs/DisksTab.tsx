import { UsageBar } from '../../../components/status/UsageBar.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import { formatBytes, UNKNOWN } from '../../../lib/format.ts'
import type { DiskInfo } from '../api.ts'
import { HealthBadge } from './HealthBadge.tsx'
import { getDiskHealth, getDiskWear, toRowTone } from './health.ts'
import { ToolRowsBoundary } from './ToolRowsBoundary.tsx'
import type { NodeTabProps } from './tabProps.ts'

/** In view for an unhealthy disk, and collapsed for the others. */
function IfLost({ disk }: { readonly disk: DiskInfo }) {
  if (!disk.ifLost) {
    return null
  }
  if (toRowTone(getDiskHealth(disk))) {
    return <p>{disk.ifLost}</p>
  }
  return (
    <details>
      <summary className="dim">If this disk fails</summary>
      <p>{disk.ifLost}</p>
    </details>
  )
}

const columns: readonly Column<DiskInfo>[] = [
  { id: 'device', header: 'Device', rowHeader: true, value: (disk) => disk.device },
  {
    id: 'smart',
    header: 'Health',
    wrap: true,
    value: (disk) => getDiskHealth(disk).label,
    cell: (disk) => (
      <>
        <HealthBadge health={getDiskHealth(disk)} />{' '}
        {disk.smartWarnings?.join('; ') ?? <span className="dim">Attributes unavailable</span>}
        {disk.poolWarnings?.map((warning) => (
          <p key={warning}>{warning}</p>
        ))}
        <IfLost disk={disk} />
      </>
    ),
  },
  {
    id: 'wear',
    header: 'Wear',
    width: 130,
    descFirst: true,
    value: getDiskWear,
    cell: (disk) =>
      disk.lifeLeftPercent == null ? (
        UNKNOWN
      ) : (
        <UsageBar label={`Wear of ${disk.device}`} fraction={getDiskWear(disk)} />
      ),
  },
  {
    id: 'size',
    header: 'Size',
    width: 90,
    align: 'right',
    hideBelow: 'sm',
    value: (disk) => disk.sizeBytes,
    cell: (disk) => formatBytes(disk.sizeBytes),
  },
  { id: 'type', header: 'Type', width: 80, hideBelow: 'sm', value: (disk) => disk.type?.toUpperCase() },
  { id: 'usage', header: 'Used for', width: 110, hideBelow: 'sm', value: (disk) => disk.usedFor },
  { id: 'model', header: 'Model', hideBelow: 'md', value: (disk) => disk.model },
  { id: 'serial', header: 'Serial number', hideBelow: 'md', value: (disk) => disk.serial },
]

export function DisksTab(props: NodeTabProps) {
  return (
    <ToolRowsBoundary<DiskInfo> {...props} tool="get_disks" subject="disks">
      {(disks) => (
        <DataTable
          label="Disks"
          rows={disks}
          columns={columns}
          getRowId={(disk) => disk.device}
          rowTone={(disk) => toRowTone(getDiskHealth(disk))}
        />
      )}
    </ToolRowsBoundary>
  )
}
