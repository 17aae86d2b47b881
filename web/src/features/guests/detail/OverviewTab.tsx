import { useMemo } from 'react'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import { formatBytes, formatTime, formatDate, formatPercent, formatByteRate, safeRatio, formatUsage } from '../../../lib/format.ts'
import { nodePath } from '../../../lib/paths.ts'
import { cpuChart, diskChart, diskIoChart, memoryChart, networkChart } from '../../history/chartDefinitions.ts'
import { MetricHistorySection } from '../../history/MetricHistorySection.tsx'
import { Gauge } from '../../../components/UsageBar.tsx'
import { DescriptionList } from '../../../components/DescriptionList.tsx'
import type { GuestTabProps } from './GuestPage.tsx'

// Proxmox cannot see into a virtual machine's disk and says nothing, or 0.
const seesDisk = (guest: GuestView) => guest.type === 'container'

export function OverviewTab({ cluster, guest }: GuestTabProps) {
  const { maxMemory, maxDisk } = guest
  const inside = seesDisk(guest)
  const charts = useMemo(
    () => [cpuChart, memoryChart(maxMemory), networkChart, diskIoChart, ...(inside ? [diskChart('Disk', maxDisk)] : [])],
    [maxMemory, maxDisk, inside],
  )
  return (
    <>
      <Gauges guest={guest} />
      <MetricHistorySection cluster={cluster} target={`guest/${guest.vmid}`} charts={charts} />
      <About cluster={cluster} guest={guest} />
    </>
  )
}

function Gauges({ guest }: { guest: GuestView }) {
  const cores = guest.maxCpu === null ? '' : `, ${guest.maxCpu} ${guest.maxCpu === 1 ? 'core' : 'cores'}`
  const off = guest.status === 'stopped'
  const used = guest.disk === 0 && !seesDisk(guest) ? null : guest.disk
  return (
    <section className="detail-gauges panel" aria-label="In use">
      <Gauge label={`CPU${cores}`} fraction={guest.cpu} value={off ? 'off' : formatPercent(guest.cpu)} />
      <Gauge
        label="Memory"
        fraction={safeRatio(guest.memory, guest.maxMemory)}
        value={off ? `${formatBytes(guest.maxMemory)} when it runs` : formatUsage(guest.memory, guest.maxMemory)}
      />
      <Gauge label="Disk" fraction={safeRatio(used, guest.maxDisk)} value={formatUsage(used, guest.maxDisk)} />
      <dl className="detail-rates">
        <dt>Net in</dt>
        <dd>{formatByteRate(guest.netIn)}</dd>
        <dt>Net out</dt>
        <dd>{formatByteRate(guest.netOut)}</dd>
        <dt>Disk read</dt>
        <dd>{formatByteRate(guest.diskRead)}</dd>
        <dt>Disk write</dt>
        <dd>{formatByteRate(guest.diskWrite)}</dd>
      </dl>
    </section>
  )
}

function About({ cluster, guest }: GuestTabProps) {
  const started = guest.startedAt === null ? null : `${formatDate(guest.startedAt)} ${formatTime(guest.startedAt)}`
  return (
    <section className="panel detail-facts">
      <h2>Facts</h2>
      <DescriptionList
        rows={[
          [
            'Node',
            <a key="node" className="detail-link" href={nodePath(cluster, guest.node)}>
              {guest.node}
            </a>,
          ],
          ['Up since', guest.status === 'stopped' ? 'not running' : started],
          ['Memory as the host sees it', formatBytes(guest.memoryHost)],
          ['Pool', guest.pool ?? 'none'],
          ['High availability', guest.haState ?? 'not managed'],
          ['Lock', guest.lock ?? 'none'],
          ['Tags', guest.tags.length === 0 ? 'none' : <Tags key="tags" tags={guest.tags} />],
        ]}
      />
    </section>
  )
}

const Tags = ({ tags }: { tags: readonly string[] }) =>
  tags.map((tag) => (
    <span key={tag} className="tag">
      {tag}
    </span>
  ))
