import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { Page } from '../../components/layout/Page.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { ViewSwitch } from '../../components/layout/ViewSwitch.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import type { HistoricalClusterState, HistoricalGuestState } from '../../contract/rest.gen.ts'
import { useDebouncedValue } from '../../hooks/useDebouncedValue.ts'
import { describeError } from '../../lib/api/errors.ts'
import { compareText } from '../../lib/compareText.ts'
import { capitalize, formatCount, formatTimestamp } from '../../lib/format.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { guestPath, scopedPath } from '../../lib/routing/paths.ts'
import { getClusterStateAt } from './api.ts'
import './replay-page.css'

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
const RANGES = ['day', 'week', 'month', 'quarter'] as const
type Range = (typeof RANGES)[number]
const RANGE_MS: Readonly<Record<Range, number>> = {
  day: DAY_MS,
  week: 7 * DAY_MS,
  month: 30 * DAY_MS,
  quarter: 90 * DAY_MS,
}
const SLIDER_STEPS = 288

/** The state of the nodes and guests at a time in the past. */
export default function ReplayPage({ cluster, params }: PageProps) {
  return (
    <Page
      title="Cluster history"
      description="The state of nodes and guests at an earlier time."
      breadcrumb={[{ label: 'Overview', to: scopedPath(cluster, 'overview') }]}
    >
      <Replay key={`${cluster} ${params.at}`} cluster={cluster} initialTime={Date.parse(params.at ?? '')} />
    </Page>
  )
}

function Replay({ cluster, initialTime }: { readonly cluster: string; readonly initialTime: number }) {
  const [now] = useState(() => Date.now())
  const [time, setTime] = useState(Number.isNaN(initialTime) ? now - HOUR_MS : Math.min(initialTime, now))
  const [range, setRange] = useState(RANGES.find((option) => now - time <= RANGE_MS[option]) ?? 'quarter')
  const stepMs = RANGE_MS[range] / SLIDER_STEPS
  const isoTime = new Date(useDebouncedValue(time)).toISOString()
  const query = useQuery({
    queryKey: ['clusterStateAt', cluster, isoTime],
    queryFn: () => getClusterStateAt(cluster, isoTime),
    placeholderData: keepPreviousData,
    meta: { keepAfterAction: true },
  })
  const changeRange = (next: Range) => {
    setRange(next)
    setTime(Math.max(time, now - RANGE_MS[next]))
  }
  return (
    <>
      <Panel
        title={`State at ${formatTimestamp(time)}`}
        actions={<ViewSwitch label="Time range" options={RANGES} value={range} onChange={changeRange} />}
      >
        <input
          type="range"
          className="replay-slider"
          aria-label="Time"
          aria-valuetext={formatTimestamp(time)}
          min={-SLIDER_STEPS}
          max={0}
          value={Math.round((time - now) / stepMs)}
          onChange={(event) => setTime(now + Number(event.target.value) * stepMs)}
        />
        <p className="replay-scale dim">
          <span>{formatTimestamp(now - RANGE_MS[range])}</span>
          <span>Now</span>
        </p>
      </Panel>
      {query.error && describeError(query.error).code === 'TIME_UNKNOWN' ? (
        <EmptyState title="No data for this time">
          Monitoring had not started yet. Select a later time.
        </EmptyState>
      ) : (
        <QueryBoundary subject="the cluster history" query={query} lines={8}>
          {(state) => <HistoricalState state={state} outdated={query.isPlaceholderData} />}
        </QueryBoundary>
      )}
    </>
  )
}

function HistoricalState({
  state,
  outdated,
}: {
  readonly state: HistoricalClusterState
  readonly outdated: boolean
}) {
  const { cluster, nodes, guests, guestsByStatus, quorate, unreachableSince, gaps, guestsNotShown } = state
  const nodeNames = [...new Set([...Object.keys(nodes), ...guests.map(({ node }) => node ?? '')])].sort(
    compareText,
  )
  const counts = Object.entries(guestsByStatus).map(
    ([status, count]) => `${count.toLocaleString('en')} ${status}`,
  )
  return (
    <div className="stack replay-state" aria-busy={outdated}>
      <p className="inline" role="status">
        {quorate === false && <Badge tone="bad">No quorum</Badge>}
        {unreachableSince !== null && (
          <Badge tone="bad">Unreachable since {formatTimestamp(unreachableSince)}</Badge>
        )}
        Guests: {counts.length > 0 ? counts.join(', ') : 'no data'}
      </p>
      {gaps.map((gap) => (
        <p key={gap} className="dim">
          {gap}
        </p>
      ))}
      <div className="panel-grid">
        {nodeNames.map((name) => (
          <Panel
            key={name}
            title={name || 'Unknown node'}
            actions={<Status status={nodes[name] ?? 'unknown'} />}
          >
            <ul className="replay-guests">
              {guests
                .filter((guest) => (guest.node ?? '') === name)
                .map((guest) => (
                  <GuestRow key={guest.vmid} cluster={cluster} guest={guest} />
                ))}
            </ul>
          </Panel>
        ))}
      </div>
      {guestsNotShown > 0 && <p className="dim">{formatCount(guestsNotShown, 'more guest')} not shown</p>}
    </div>
  )
}

const Status = ({ status }: { readonly status: string }) => (
  <span className="replay-status">
    <StatusIcon {...statusAppearance(status)} /> {capitalize(status)}
  </span>
)

const GuestRow = ({ cluster, guest }: { readonly cluster: string; readonly guest: HistoricalGuestState }) => (
  <li>
    <Link className="link truncate" to={guestPath(cluster, guest.vmid)}>
      {guest.name === null ? guest.vmid : `${guest.name} (${guest.vmid})`}
    </Link>
    <Status status={guest.status} />
    {guest.since !== null && <span className="dim">since {formatTimestamp(guest.since)}</span>}
  </li>
)
