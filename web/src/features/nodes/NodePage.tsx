import { useMemo } from 'react'
import type { PageProps } from '../../lib/pageDefinition.ts'
import type { NodeView } from '../../contract/hubs.gen.ts'
import { formatTime, formatDate, formatCelsius, formatPercent, safeRatio, formatUsage } from '../../lib/format.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { ActionButtons } from '../actions/ActionButtons.tsx'
import { getBulkActions, getNodeActions, getOfflineNodeActions } from '../actions/resourceActions.ts'
import { cpuChart, diskChart, memoryChart, networkChart } from '../history/chartDefinitions.ts'
import { MetricHistorySection } from '../history/MetricHistorySection.tsx'
import { NodeLayout } from './NodeLayout.tsx'
import { OpenTerminalButton } from '../terminal/OpenTerminalButton.tsx'
import { useCluster } from '../clusters/store.ts'
import { useStateChangedAt } from '../activity/events/useStateChangedAt.ts'
import { Gauge } from '../../components/UsageBar.tsx'
import { DescriptionList } from '../../components/DescriptionList.tsx'
import { NodeGuests, NodeStorages, NodeTasks } from './NodeResources.tsx'

export default function NodePage({ cluster, params }: PageProps) {
  const name = params.node ?? ''
  const node = useCluster((whole) => whole.nodes.get(name) ?? null)
  const home = useCluster((whole) => whole.header.name)
  const { maxMemory = null, rootTotal = null } = node ?? {}
  const charts = useMemo(
    () => [cpuChart, memoryChart(maxMemory), networkChart, diskChart('Root disk', rootTotal)],
    [maxMemory, rootTotal],
  )
  useDocumentTitle(name, home)
  return (
    <NodeLayout
      cluster={cluster}
      name={name}
      tab="Overview"
      renderActions={(state) =>
        state !== 'online' ? (
          <ActionButtons
            targetName="Itself"
            label={`What can be done to ${name} itself`}
            actions={state === 'offline' ? getOfflineNodeActions(cluster, name) : []}
          />
        ) : (
          <>
            <ActionButtons
              targetName="Its guests"
              label={`What can be done to the guests of ${name}`}
              actions={getBulkActions(cluster, `all guests of ${name}`, { node: name })}
            />
            <ActionButtons
              targetName="Itself"
              label={`What can be done to ${name} itself`}
              actions={getNodeActions(cluster, name)}
            />
            <OpenTerminalButton cluster={cluster} target={`node/${name}`} title={name} />
          </>
        )
      }
    >
      {(node, state) => (
        <>
          {state !== 'online' && <Gone cluster={cluster} node={node} state={state} />}
          <Gauges node={node} />
          <MetricHistorySection cluster={cluster} target={`node/${name}`} charts={charts} />
          <About node={node} />
          <NodeGuests cluster={cluster} node={name} />
          <NodeStorages cluster={cluster} node={name} />
          <NodeTasks cluster={cluster} node={name} />
        </>
      )}
    </NodeLayout>
  )
}

function Gone({ cluster, node, state }: { cluster: string; node: NodeView; state: string }) {
  const since = useStateChangedAt(cluster, `node/${node.name}`, state)
  const told = since === null ? `as of ${formatTime(node.observedAt)}` : `since ${formatDate(since)} ${formatTime(since)}`
  return (
    <p className="detail-note">
      {node.missing
        ? `Proxmox no longer lists it, ${told}. This is what was last seen.`
        : `${state === 'offline' ? 'Offline' : 'Its state is unknown'} ${told}.`}
    </p>
  )
}

function Gauges({ node }: { node: NodeView }) {
  return (
    <section className="detail-gauges panel" aria-label="In use">
      <Gauge
        label={`CPU${node.maxCpu === null ? '' : `, ${node.maxCpu} cores`}`}
        fraction={node.cpu}
        value={formatPercent(node.cpu)}
      />
      <Gauge
        label="Memory"
        fraction={safeRatio(node.memory, node.maxMemory)}
        value={formatUsage(node.memory, node.maxMemory)}
      />
      <Gauge
        label="Root disk"
        fraction={safeRatio(node.rootUsed, node.rootTotal)}
        value={formatUsage(node.rootUsed, node.rootTotal)}
      />
      <Gauge label="Swap" fraction={safeRatio(node.swap, node.maxSwap)} value={formatUsage(node.swap, node.maxSwap)} />
    </section>
  )
}

function About({ node }: { node: NodeView }) {
  return (
    <section className="panel detail-facts">
      <h2>Facts</h2>
      <DescriptionList
        rows={[
          ['Up since', node.startedAt === null ? null : `${formatDate(node.startedAt)} ${formatTime(node.startedAt)}`],
          ['Load', node.load?.map((value) => value.toFixed(2)).join('  ') ?? null],
          ['Waiting for disks', formatPercent(node.ioWait)],
          ['Processor', node.cpuModel],
          ['Its temperature', formatCelsius(node.temperature)],
          ['Kernel', node.kernel],
          ['Proxmox VE', node.version],
        ]}
      />
    </section>
  )
}
