import { useState } from 'react'
import { clusterAt } from '../../api/monitoring.ts'
import type { PageProps } from '../../app/page.ts'
import type { HistoricalClusterState, HistoricalGuestState } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hub/useAnswer.ts'
import { count, duration, moment } from '../../lib/format.ts'
import { path } from '../../lib/match.ts'
import { useSettled } from '../../lib/settled.ts'
import { useTitle } from '../../lib/title.ts'
import { Choices } from '../../ui/Choices.tsx'
import { Mark } from '../../ui/Mark.tsx'
import { Notice } from '../../ui/Notice.tsx'
import { look } from '../../ui/states.ts'
import { Told } from '../../ui/Told.tsx'
import './past.css'

const HOUR = 3_600_000
const spans = { day: 24 * HOUR, week: 7 * 24 * HOUR, month: 30 * 24 * HOUR } as const
type Span = keyof typeof spans
/** So many places has the slider. */
const STEPS = 288

const spanOf = (ago: number): Span => (ago <= spans.day ? 'day' : ago <= spans.week ? 'week' : 'month')

/** How nodes and guests were at a time in the past. */
export default function PastPage({ cluster, params }: PageProps) {
  const [now] = useState(() => Date.now())
  const given = Date.parse(params.at ?? '')
  const [at, setAt] = useState(Number.isNaN(given) ? now - HOUR : Math.min(given, now))
  const [span, setSpan] = useState<Span>(spanOf(now - at))
  const step = spans[span] / STEPS
  const time = new Date(useSettled(at)).toISOString()
  const asked = useAnswer(`past ${cluster} ${time}`, () => clusterAt(cluster, time))
  useTitle(`The cluster ${moment(time)}`)
  return (
    <article className="detail">
      <header className="detail-head">
        <h1>The cluster, {moment(new Date(at).toISOString())}</h1>
      </header>
      <section className="panel detail-facts past-time" aria-label="When">
        <Choices
          name="How far back"
          all={Object.keys(spans) as Span[]}
          chosen={span}
          onChoose={(chosen) => {
            setSpan(chosen)
            setAt(Math.max(at, now - spans[chosen]))
          }}
        />
        <input
          type="range"
          aria-label="Moment"
          aria-valuetext={moment(new Date(at).toISOString())}
          min={-STEPS}
          max={0}
          value={Math.round((at - now) / step)}
          onChange={(event) => setAt(now + Number(event.target.value) * step)}
        />
        <p className="past-ends dim">
          <span>{duration(spans[span] / 1_000)} ago</span>
          <span>now</span>
        </p>
      </section>
      {asked.refusal?.code === 'TIME_UNKNOWN' ? (
        <Notice title="It was not watched yet">
          <p>Choose a later moment.</p>
        </Notice>
      ) : (
        <Told what="that time" asked={asked} lines={8}>
          {(then) => <Then cluster={cluster} then={then} />}
        </Told>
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
        {blindSince !== null && <b>It could not be seen since {moment(blindSince)}. </b>}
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
              <Mark {...look(nodes[name] ?? 'unknown')} /> {nodes[name] ?? 'unknown'}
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
      {guestsNotShown > 0 && <p className="dim">{count(guestsNotShown, 'more guest')} not shown.</p>}
    </>
  )
}

const Guest = ({ cluster, guest }: { readonly cluster: string; readonly guest: HistoricalGuestState }) => (
  <li>
    <a href={path('c', cluster, 'guest', guest.vmid)}>
      <Mark {...look(guest.status)} label={guest.status} />
      <span className="cut">{guest.name ?? guest.vmid}</span>
      {guest.since !== null && <span className="dim">since {moment(guest.since)}</span>}
    </a>
  </li>
)
