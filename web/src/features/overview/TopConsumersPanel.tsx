import { Link } from '@tanstack/react-router'
import { useMemo, useState } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { ViewSwitch } from '../../components/layout/ViewSwitch.tsx'
import { UsageBar } from '../../components/status/UsageBar.tsx'
import type { GuestView } from '../../contract/hubs.gen.ts'
import { formatByteRate, formatBytes, safeRatio } from '../../lib/format.ts'
import { guestPath } from '../../lib/routing/paths.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import { DataNotices } from './DataNotices.tsx'
import type { PanelProps } from './panelProps.ts'
import { CONSUMER_METRICS, type ConsumerMetric, getConsumption, rankGuests } from './rankings.ts'

const MAX_GUESTS = 5

export function TopConsumersPanel({ clusters }: Pick<PanelProps, 'clusters'>) {
  const [metric, setMetric] = useState<ConsumerMetric>('CPU')
  const rows = useMemo(() => rankGuests(clusters, metric, MAX_GUESTS), [clusters, metric])
  return (
    <Panel
      title="Top consumers"
      className="overview-consumers"
      actions={<ViewSwitch label="Rank by" options={CONSUMER_METRICS} value={metric} onChange={setMetric} />}
    >
      <DataNotices
        clusters={clusters}
        subject="guests"
        emptyTitle="No running guests"
        isEmpty={rows.length === 0}
      />
      <ol className="overview-list">
        {rows.map(({ cluster, item: guest }) => (
          <li
            key={`${cluster.key} ${guest.vmid}`}
            className="overview-row"
            data-stale={cluster.live !== 'live'}
          >
            <div className="overview-name">
              <Link className="link truncate" to={guestPath(cluster.key, guest.vmid)}>
                {formatGuest(guest)}
              </Link>
              {clusters.length > 1 && <span className="overview-detail truncate">{cluster.name}</span>}
            </div>
            <Consumption guest={guest} metric={metric} />
          </li>
        ))}
      </ol>
    </Panel>
  )
}

function Consumption({ guest, metric }: { readonly guest: GuestView; readonly metric: ConsumerMetric }) {
  switch (metric) {
    case 'CPU':
      return <UsageBar label="CPU" fraction={guest.cpu} />
    case 'Memory':
      return (
        <UsageBar
          label="Memory"
          fraction={safeRatio(guest.memory, guest.maxMemory)}
          text={formatBytes(guest.memory)}
        />
      )
    case 'Network':
      return <span className="overview-value">{formatByteRate(getConsumption(guest, metric))}</span>
  }
}
