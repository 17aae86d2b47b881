import { useState } from 'react'
import { getClusterStateAt } from '../incidents/api.ts'
import type { PageProps } from '../../lib/pageDefinition.ts'
import type { HistoricalClusterState, HistoricalGuestState } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { formatCount, formatDuration, formatTimestamp } from '../../lib/format.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useDebouncedValue } from '../../hooks/useDebouncedValue.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { SegmentedControl } from '../../components/SegmentedControl.tsx'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { Notice } from '../../components/Notice.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import './replay-page.css'

const HOUR = 3_600_000
const spans = { day: 24 * HOUR, week: 7 * 24 * HOUR, month: 30 * 24 * HOUR } as const
type Span = keyof typeof spans
/** So many places has the slider. */
const STEPS = 288

const spanOf = (ago: number): Span => (ago <= spans.day ? 'day' : ago <= spans.week ? 'week' : 'month')

/** How nodes and guests were at a time in the past. */
export default function ReplayPage({ cluster, params }: PageProps) {
  const [now] = useState(() => Date.now())
  const given = Date.parse(params.at ?? '')
  const [at, setAt] = useState(Number.isNaN(given) ? now - HOUR : Math.min(given, now))
  const [span, setSpan] = useState<Span>(spanOf(now - at))
  const step = spans[span] / STEPS
  const time = new Date(useDebouncedValue(at)).toISOString()
  const asked = useAnswer(`past ${cluster} ${time}`, () => getClusterStateAt(cluster, time))
  useDocumentTitle(`The cluster ${formatTimestamp(time)}`)
  return (
    <article className="detail">
      <header className="detail-head">
        <h1>The cluster, {formatTimestamp(new Date(at).toISOString())}</h1>
      </header>
      <section className="panel detail-facts past-time" aria-label="When">
        <SegmentedControl
          label="How far back"
          options={Object.keys(spans) as Span[]}
          value={span}
          onChange={(chosen) => {
            setSpan(chosen)
            setAt(Math.max(at, now - spans[chosen]))
          }}
        />
        <input
          type="range"
          aria-label="Moment"
          aria-valuetext={formatTimestamp(new Date(at).toISOString())}
          min={-STEPS}
          max={0}
          value={Math.round((at - now) / step)}
          onChange={(event) => setAt(now + Number(event.target.value) * step)}
        />
        <p className="past-ends dim">
          <span>{formatDuration(spans[span] / 1_000)} ago</span>
          <span>now</span>
        </p>
      </section>
      {asked.refusal?.code === 'TIME_UNKNOWN' ? (
        <Notice title="It was not watched yet">
          <p>Choose a later moment.</p>
        </Notice>
      ) : (
        <QueryBoundary subject="that time" query={asked} lines={8}>
          {(then) => <Then cluster={cluster} then={then} />}
        </QueryBoundary>
      )}
    </article>
  )
}

function Then({ cluster, then }: { readonly cluster: string; readonly then: HistoricalClusterState }) {
  const { nodes, guests, guestsByStatus, quorate, blindSince, gaps, guestsNotShown } = then
  const names = [...new Set([...Object.keys(nodes), ...guests.map(({ node }) => node ?? '')])].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  )
  const sums = Object.entries(guestsByStatus).map(([state, many]) => `${many} ${state}`)
  return (
    <>
      <p className="past-sum" role="status">
        {quorate === false && <b>No quorum. </b>}
        {blindSince !== null && <b>It could not be seen since {formatTimestamp(blindSince)}. </b>}
        Guests: {sums.length > 0 ? sums.join(', ') : 'none known'}.
      </p>
      {gaps.map((gap) => (
        <p key={gap} className="detail-note">
          {gap}
        </p>
      ))}
      {names.map((name) => (
        <section key={name} className="panel detail-facts" aria-label={name || 'Without a node'}>
          <p className="detail-title">
            <b>{name || 'Without a node'}</b>
            <span className="detail-state" data-state={nodes[name] ?? 'unknown'}>
              <StatusIcon {...statusAppearance(nodes[name] ?? 'unknown')} /> {nodes[name] ?? 'unknown'}
            </span>
          </p>
          <ul className="detail-guests">
            {guests
              .filter((guest) => (guest.node ?? '') === name)
              .map((guest) => (
                <Guest key={guest.vmid} cluster={cluster} guest={guest} />
              ))}
          </ul>
        </section>
      ))}
      {guestsNotShown > 0 && <p className="dim">{formatCount(guestsNotShown, 'more guest')} not shown.</p>}
    </>
  )
}

const Guest = ({ cluster, guest }: { readonly cluster: string; readonly guest: HistoricalGuestState }) => (
  <li>
    <a href={buildPath('c', cluster, 'guest', guest.vmid)}>
      <StatusIcon {...statusAppearance(guest.status)} label={guest.status} />
      <span className="cut">{guest.name ?? guest.vmid}</span>
      {guest.since !== null && <span className="dim">since {formatTimestamp(guest.since)}</span>}
    </a>
  </li>
)
