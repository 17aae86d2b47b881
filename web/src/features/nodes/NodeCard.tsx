import { memo, useMemo, useState } from 'react'
import type { NodeView } from '../../contract/hubs.gen.ts'
import { formatTime, formatCelsius, formatPercent, safeRatio, formatUsage } from '../../lib/format.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useTrendStore } from '../clusters/trendStore.ts'
import { useCachedMetricHistory } from '../history/useCachedMetricHistory.ts'
import { useStateChangedAt } from '../activity/events/useStateChangedAt.ts'
import { Gauge } from '../../components/UsageBar.tsx'
import { DescriptionList } from '../../components/DescriptionList.tsx'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { Sparkline } from '../../components/Sparkline.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { Uptime } from './Uptime.tsx'

interface Props {
  readonly cluster: string
  readonly node: NodeView
}

export const NodeCard = memo(function NodeCard({ cluster, node }: Props) {
  const [open, setOpen] = useState(false)
  const state = node.missing ? 'missing' : node.status
  const up = state === 'online'
  const body = `node-${node.name}`
  return (
    <li className="node" data-state={state} data-node={node.name}>
      <div className="node-head">
        <StatusIcon {...statusAppearance(state)} label={state} />
        <a
          className="node-name cut"
          href={buildPath('c', cluster, 'node', node.name)}
          aria-label={`${node.name}, ${state}`}
        >
          {node.name}
        </a>
        {up && node.temperature !== null && <Warmth celsius={node.temperature} />}
        <span className="node-state">{up ? <Uptime startedAt={node.startedAt} /> : state}</span>
        <button
          type="button"
          className="node-more"
          aria-expanded={open}
          aria-controls={body}
          aria-label={`${open ? 'Less' : 'More'} about ${node.name}`}
          onClick={() => setOpen(!open)}
        >
          <svg viewBox="0 0 10 10" aria-hidden="true">
            <path d="M2 3.5l3 3l3-3" fill="none" stroke="currentColor" strokeWidth="1.5" />
          </svg>
        </button>
      </div>
      {up ? <Numbers cluster={cluster} node={node} /> : <Gone cluster={cluster} node={node} state={state} />}
      <div id={body} hidden={!open}>
        {open && <Details node={node} />}
      </div>
    </li>
  )
})

const WARM = 75
const HOT = 85

const Warmth = ({ celsius }: { celsius: number }) => (
  <span className="node-state" title="Temperature of the processor">
    {celsius >= WARM && (
      <StatusIcon
        shape="triangle"
        tone={celsius >= HOT ? 'bad' : 'warn'}
        label={celsius >= HOT ? 'too hot' : 'warm'}
      />
    )}{' '}
    {formatCelsius(celsius)}
  </span>
)

const SLOTS = 60

/** What has arrived here, preceded by what the server remembered when it was asked. */
const recent = (past: readonly (number | null)[], trend: readonly (number | null)[]) =>
  [...past, ...trend].slice(-SLOTS)

function Numbers({ cluster, node }: Props) {
  const trend = useTrendStore((state) => state.all[cluster]?.nodes.get(node.name)?.cpu)
  const past = useCachedMetricHistory(cluster, `node/${node.name}`, 'hour')?.metrics?.series.cpu
  const line = useMemo(() => recent(past ?? [], trend ?? []), [past, trend])
  const memory = safeRatio(node.memory, node.maxMemory)
  return (
    <div className="node-numbers">
      <Gauge label="CPU" fraction={node.cpu} value={formatPercent(node.cpu)} />
      <Gauge label="Memory" fraction={memory} value={formatPercent(memory)} />
      <div className="node-spark">
        <Sparkline
          values={line}
          slots={Math.max(12, line.length)}
          label={`CPU of ${node.name} over the last minutes`}
        />
      </div>
    </div>
  )
}

function Gone({ cluster, node, state }: Props & { readonly state: string }) {
  const since = useStateChangedAt(cluster, `node/${node.name}`, state)
  return (
    <p className="node-last">
      {node.missing && 'Proxmox no longer lists it. '}
      {since === null ? `As of ${formatTime(node.observedAt)}` : `Since ${formatTime(since)}`}
    </p>
  )
}

const Details = ({ node }: { node: NodeView }) => (
  <div className="node-details">
    <DescriptionList
      rows={[
        ['Cores', node.maxCpu],
        ['Memory', formatUsage(node.memory, node.maxMemory)],
        ['Swap', formatUsage(node.swap, node.maxSwap)],
        ['Root disk', formatUsage(node.rootUsed, node.rootTotal)],
        ['Waiting for disks', formatPercent(node.ioWait)],
        ['Load', node.load?.map((value) => value.toFixed(2)).join(' ') ?? null],
        ['Version', node.version],
      ]}
    />
  </div>
)
