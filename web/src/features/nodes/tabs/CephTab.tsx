import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { UsageBar } from '../../../components/status/UsageBar.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import {
  formatByteRate,
  formatBytes,
  formatCount,
  formatUsage,
  safeRatio,
  UNKNOWN,
} from '../../../lib/format.ts'
import type { CephPoolRow, CephReport, OsdRow } from '../api.ts'
import { HealthBadge } from './HealthBadge.tsx'
import { getCephHealth, getOsdHealth, percentToFraction, toRowTone } from './health.ts'
import { ToolRowsBoundary } from './ToolRowsBoundary.tsx'
import type { NodeTabProps } from './tabProps.ts'

const osdColumns: readonly Column<OsdRow>[] = [
  { id: 'name', header: 'Name', rowHeader: true, value: (osd) => osd.name },
  { id: 'node', header: 'Node', width: 120, value: (osd) => osd.node },
  {
    id: 'status',
    header: 'Status',
    width: 110,
    value: (osd) => getOsdHealth(osd).label,
    cell: (osd) => <HealthBadge health={getOsdHealth(osd)} />,
  },
  { id: 'class', header: 'Class', width: 80, hideBelow: 'sm', value: (osd) => osd.deviceClass },
  {
    id: 'usage',
    header: 'Usage',
    width: 140,
    descFirst: true,
    value: (osd) => osd.usedPercent,
    cell: (osd) => <UsageBar label={`Usage of ${osd.name}`} fraction={percentToFraction(osd.usedPercent)} />,
  },
]

const poolColumns: readonly Column<CephPoolRow>[] = [
  { id: 'name', header: 'Name', rowHeader: true, wrap: true, value: (pool) => pool.name },
  {
    id: 'size',
    header: 'Size/min',
    width: 90,
    cell: (pool) => `${pool.copies ?? UNKNOWN}/${pool.minCopies ?? UNKNOWN}`,
  },
  {
    id: 'groups',
    header: 'PGs',
    width: 70,
    align: 'right',
    hideBelow: 'sm',
    value: (pool) => pool.placementGroups,
  },
  {
    id: 'used',
    header: 'Used',
    width: 90,
    align: 'right',
    hideBelow: 'sm',
    value: (pool) => pool.usedBytes,
    cell: (pool) => formatBytes(pool.usedBytes),
  },
  {
    id: 'usage',
    header: 'Usage',
    width: 140,
    descFirst: true,
    value: (pool) => pool.usedFraction,
    cell: (pool) => <UsageBar label={`Usage of ${pool.name}`} fraction={pool.usedFraction} />,
  },
]

function CephHealthPanel({ report }: { readonly report: CephReport }) {
  const { osds, osdsUp, osdsIn, problems = [], monitorsInQuorum = [], placementGroupsByState = {} } = report
  const placementGroups = Object.entries(placementGroupsByState).map(([state, count]) => `${count} ${state}`)
  return (
    <Panel title="Ceph health" actions={<HealthBadge health={getCephHealth(report.health)} />}>
      <div className="stack">
        {problems.map(({ check, severity, message, muted }) => (
          <p key={check}>
            <HealthBadge health={getCephHealth(severity)} /> {message ?? check}{' '}
            {muted && <span className="dim">(muted)</span>}
          </p>
        ))}
        <DescriptionList
          rows={[
            ['OSDs', osds == null ? null : `${osds} total, ${osdsUp ?? UNKNOWN} up, ${osdsIn ?? UNKNOWN} in`],
            ['Monitors in quorum', monitorsInQuorum.join(', ') || null],
            ['Placement groups', placementGroups.join(', ') || null],
          ]}
        />
      </div>
    </Panel>
  )
}

function CephDetails({ report }: { readonly report: CephReport }) {
  const { usedBytes, totalBytes, pools = [], shownOsds = [] } = report
  const hiddenOsdCount = (report.osds ?? 0) - shownOsds.length
  return (
    <>
      <div className="panel-grid">
        <CephHealthPanel report={report} />
        <Panel title="Capacity and throughput">
          <div className="stack">
            <UsageBar
              showLabel
              label="Raw usage"
              fraction={safeRatio(usedBytes, totalBytes)}
              text={formatUsage(usedBytes, totalBytes)}
            />
            <DescriptionList
              rows={[
                ['Reads', formatByteRate(report.readBytesPerSecond)],
                ['Writes', formatByteRate(report.writeBytesPerSecond)],
                ['Recovery', formatByteRate(report.recoveringBytesPerSecond)],
              ]}
            />
          </div>
        </Panel>
      </div>
      <Panel
        title="OSDs"
        flush
        actions={
          hiddenOsdCount > 0 && (
            <span className="dim">{formatCount(hiddenOsdCount, 'more OSD')} in the cluster</span>
          )
        }
      >
        <DataTable
          label="OSDs"
          rows={shownOsds}
          columns={osdColumns}
          getRowId={(osd) => osd.name}
          rowTone={(osd) => toRowTone(getOsdHealth(osd))}
          empty="No OSDs listed"
        />
      </Panel>
      <Panel title="Pools" flush>
        <DataTable
          label="Ceph pools"
          rows={pools}
          columns={poolColumns}
          getRowId={(pool) => pool.name}
          empty="No pools listed"
        />
      </Panel>
    </>
  )
}

export function CephTab(props: NodeTabProps) {
  return (
    <ToolRowsBoundary<CephReport> {...props} tool="get_ceph_status" clusterWide subject="Ceph status">
      {([report]) =>
        report?.installed ? (
          <CephDetails report={report} />
        ) : (
          <EmptyState title="Ceph is not installed">This cluster does not use Ceph.</EmptyState>
        )
      }
    </ToolRowsBoundary>
  )
}
