import { useMemo } from 'react'
import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { formatBytes, formatPercent, formatTimestamp } from '../../../lib/format.ts'
import { scopedPath } from '../../../lib/routing/paths.ts'
import { TaskList } from '../../activity/tasks/TaskList.tsx'
import { AvailabilityNotices } from '../../clusters/resources/AvailabilityNotices.tsx'
import { getResourceStatus } from '../../clusters/resources/resourceStatus.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { useScopedClusters } from '../../clusters/useScopedClusters.ts'
import { cpuChart, diskChart, memoryChart, networkChart } from '../../history/chartDefinitions.ts'
import { MetricHistorySection } from '../../history/MetricHistorySection.tsx'
import { StorageTable } from '../../storage/StorageTable.tsx'
import { Temperature } from '../Temperature.tsx'
import type { NodeTabProps } from './tabProps.ts'

export function SummaryTab({ cluster, node }: NodeTabProps) {
  const { maxMemory, rootTotal } = node
  const charts = useMemo(
    () => [cpuChart, memoryChart(maxMemory), networkChart, diskChart('Root disk', rootTotal)],
    [maxMemory, rootTotal],
  )
  return (
    <>
      <MetricHistorySection cluster={cluster} target={`node/${node.name}`} charts={charts} />
      <div className="panel-grid">
        <SystemPanel cluster={cluster} node={node} />
        <StoragePanel cluster={cluster} node={node} />
      </div>
      <TasksPanel cluster={cluster} node={node} />
    </>
  )
}

function SystemPanel({ node }: NodeTabProps) {
  const live = getResourceStatus(node) === 'online' ? node : null
  const temperature = live?.temperature ?? null
  return (
    <Panel title="System">
      <DescriptionList
        rows={[
          ['Up since', live?.startedAt ? formatTimestamp(live.startedAt) : null],
          ['Load average', live?.load?.map((value) => value.toFixed(2)).join(', ') ?? null],
          ['IO delay', formatPercent(live?.ioWait)],
          ['CPU', node.cpuModel],
          [
            'CPU temperature',
            temperature === null ? null : <Temperature key="temperature" celsius={temperature} />,
          ],
          ...(live?.arcSize ? [['ZFS ARC', formatBytes(live.arcSize)] as const] : []),
          ['Kernel', node.kernel],
          ['Proxmox VE', node.version],
        ]}
      />
    </Panel>
  )
}

function StoragePanel({ cluster, node }: NodeTabProps) {
  const clusters = useScopedClusters(cluster)
  return (
    <Panel title="Storage" flush link={{ label: 'All storage', to: scopedPath(cluster, 'storage') }}>
      <AvailabilityNotices clusters={clusters} subject="storage" />
      <StorageTable clusters={clusters} node={node.name} />
    </Panel>
  )
}

function TasksPanel({ cluster, node: { name } }: NodeTabProps) {
  const allTasks = useClusterStore(({ clusters }) => clusters[cluster]?.tasks)
  const tasks = useMemo(
    () =>
      [...(allTasks?.values() ?? [])]
        .filter((task) => task.node === name)
        .sort((a, b) => b.startedAt.localeCompare(a.startedAt)),
    [allTasks, name],
  )
  return (
    <Panel title="Recent tasks" link={{ label: 'All tasks', to: scopedPath(cluster, 'tasks') }}>
      <TaskList cluster={cluster} tasks={tasks} />
    </Panel>
  )
}
