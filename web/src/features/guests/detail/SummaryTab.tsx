import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { Elapsed } from '../../../components/Elapsed.tsx'
import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { UsageBar } from '../../../components/status/UsageBar.tsx'
import {
  formatByteRate,
  formatBytes,
  formatCount,
  formatTimestamp,
  formatUsage,
  safeRatio,
} from '../../../lib/format.ts'
import { guestPath, nodePath } from '../../../lib/routing/paths.ts'
import { LastBackup } from '../../backups/LastBackup.tsx'
import { useBackupCoverage } from '../../backups/useBackupCoverage.ts'
import { getDiskUsed, isActive } from '../../clusters/resources/guestFacts.ts'
import { ProxmoxLink } from '../../clusters/resources/ProxmoxLink.tsx'
import { GuestHaPanel } from '../../ha/GuestHaPanel.tsx'
import {
  cpuChart,
  diskChart,
  diskIoChart,
  memoryChart,
  networkChart,
} from '../../history/chartDefinitions.ts'
import { MetricHistorySection } from '../../history/MetricHistorySection.tsx'
import { getGuestConfig } from '../api.ts'
import { GuestTags } from '../GuestTags.tsx'
import { DependenciesPanel } from './DependenciesPanel.tsx'
import type { GuestProps } from './guestProps.ts'
import { isPending } from './hardware.ts'
import { SystemPanel } from './SystemPanel.tsx'
import { useGuestQuery } from './useGuestQuery.ts'

export function SummaryTab({ cluster, guest }: GuestProps) {
  const { maxMemory, maxDisk, type } = guest
  const charts = useMemo(() => {
    const common = [cpuChart, memoryChart(maxMemory), networkChart, diskIoChart]
    // Proxmox records no disk usage for VMs.
    return type === 'container' ? [...common, diskChart('Disk', maxDisk)] : common
  }, [maxMemory, maxDisk, type])
  const config = useGuestQuery('guestConfig', cluster, guest.vmid, getGuestConfig)
  const pendingCount = config.data?.entries.filter(isPending).length ?? 0
  return (
    <>
      {pendingCount > 0 && (
        <p className="text-warn">
          <Link className="link" to={`${guestPath(cluster, guest.vmid)}/config`}>
            {formatCount(pendingCount, 'pending change')}
          </Link>{' '}
          will take effect at the next start.
        </p>
      )}
      <div className="guest-summary">
        <UsagePanel cluster={cluster} guest={guest} />
        <DetailsPanel cluster={cluster} guest={guest} />
        <GuestHaPanel cluster={cluster} guest={guest} />
        <DependenciesPanel cluster={cluster} guest={guest} />
        <SystemPanel cluster={cluster} guest={guest} />
        {(config.isError || config.data?.notes) && (
          <Panel title="Notes">
            <QueryBoundary query={config} subject="notes" lines={2}>
              {({ notes }) => <p className="guest-notes">{notes}</p>}
            </QueryBoundary>
          </Panel>
        )}
      </div>
      <MetricHistorySection cluster={cluster} target={`guest/${guest.vmid}`} charts={charts} />
    </>
  )
}

function UsagePanel({ guest }: GuestProps) {
  const cores = guest.maxCpu === null ? null : formatCount(guest.maxCpu, 'core')
  if (guest.status === 'stopped') {
    return (
      <Panel title="Resources">
        <DescriptionList
          rows={[
            ['CPU', cores],
            ['Memory', formatBytes(guest.maxMemory)],
            ['Disk size', formatBytes(guest.maxDisk)],
          ]}
        />
      </Panel>
    )
  }
  const diskUsed = getDiskUsed(guest)
  return (
    <Panel title="Resources">
      <div className="stack">
        <UsageBar label={cores ? `CPU (${cores})` : 'CPU'} fraction={guest.cpu} showLabel />
        <UsageBar
          label="Memory"
          fraction={safeRatio(guest.memory, guest.maxMemory)}
          text={formatUsage(guest.memory, guest.maxMemory)}
          showLabel
        />
        {diskUsed !== null && (
          <UsageBar
            label="Disk"
            fraction={safeRatio(diskUsed, guest.maxDisk)}
            text={formatUsage(diskUsed, guest.maxDisk)}
            showLabel
          />
        )}
        <DescriptionList
          rows={[
            ...(diskUsed === null ? [['Disk size', formatBytes(guest.maxDisk)] as const] : []),
            ...(guest.memoryHost === null
              ? []
              : [['Host memory usage', formatBytes(guest.memoryHost)] as const]),
            ['Network in', formatByteRate(guest.netIn)],
            ['Network out', formatByteRate(guest.netOut)],
            ['Disk read', formatByteRate(guest.diskRead)],
            ['Disk write', formatByteRate(guest.diskWrite)],
          ]}
        />
      </div>
    </Panel>
  )
}

function renderUptime(guest: GuestProps['guest']) {
  if (guest.status === 'stopped') {
    return 'Not running'
  }
  if (!isActive(guest) || guest.startedAt === null) {
    return null
  }
  return (
    <>
      <Elapsed since={guest.startedAt} /> (since {formatTimestamp(guest.startedAt)})
    </>
  )
}

function DetailsPanel({ cluster, guest }: GuestProps) {
  const coverage = useBackupCoverage(cluster).data?.items.find(({ vmid }) => vmid === guest.vmid)
  const nodeLink = (
    <Link className="link" to={nodePath(cluster, guest.node)}>
      {guest.node}
    </Link>
  )
  const backupLink = (
    <Link className="link" to={`${guestPath(cluster, guest.vmid)}/backups`}>
      {coverage ? <LastBackup coverage={coverage} /> : 'View backups'}
    </Link>
  )
  const tags = <GuestTags tags={guest.tags} />
  return (
    <Panel title="Details">
      <DescriptionList
        rows={[
          ['Node', nodeLink],
          ['Uptime', renderUptime(guest)],
          ['Last backup', backupLink],
          ...(guest.pool === null ? [] : [['Pool', guest.pool] as const]),
          ...(guest.lock === null ? [] : [['Lock', guest.lock] as const]),
          ...(guest.tags.length === 0 ? [] : [['Tags', tags] as const]),
        ]}
      />
      <ProxmoxLink
        cluster={cluster}
        target={`guest/${guest.vmid}`}
        tab="firewall"
        label="Edit firewall in Proxmox"
      />
    </Panel>
  )
}
