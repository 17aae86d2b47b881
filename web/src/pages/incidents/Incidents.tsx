import { useState } from 'react'
import { alerts, incidents } from '../../api/monitoring.ts'
import type { PageProps } from '../../app/page.ts'
import type { Alert, Incident, IncidentPage } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hub/useAnswer.ts'
import { useOrder } from '../../hub/useOrder.ts'
import { duration, moment } from '../../lib/format.ts'
import { path } from '../../lib/match.ts'
import { useTitle } from '../../lib/title.ts'
import { Handling } from '../../parts/monitoring/Handling.tsx'
import { Reasons } from '../../parts/monitoring/Reasons.tsx'
import { useClock } from '../../stores/clock.ts'
import { useCluster } from '../../stores/clusters.ts'
import { useHealthStore } from '../../stores/health.ts'
import { hrefOf, states } from '../../stores/monitoring.ts'
import { useHappened } from '../../stores/useHappened.ts'
import { Mark } from '../../ui/Mark.tsx'
import { Notice } from '../../ui/Notice.tsx'
import { Refused } from '../../ui/Refused.tsx'
import { look } from '../../ui/states.ts'
import { Told } from '../../ui/Told.tsx'
import { Digest } from './Digest.tsx'
import { Findings } from './Findings.tsx'
import { Standing } from './Standing.tsx'
import { Watch } from './Story.tsx'
import { Unchecked } from './Unchecked.tsx'
import '../../parts/monitoring/monitoring.css'
import './incidents.css'

/** What is wrong and what is done about it, or the story of one incident. */
export default function IncidentsPage({ cluster, params: { id } }: PageProps) {
  const home = useCluster((whole) => whole.header.name)
  useTitle('Incidents', home)
  return id === undefined ? <All cluster={cluster} /> : <Watch key={id} cluster={cluster} id={id} />
}

function All({ cluster }: { readonly cluster: string }) {
  const open = useAnswer(`incidents ${cluster}`, () => incidents(cluster, 'open'))
  const wrong = useAnswer(`alerts ${cluster}`, () => alerts(cluster))
  const over = useAnswer(`incidents over ${cluster}`, () => incidents(cluster, 'resolved'))
  useHappened(cluster, ['incident.'], open.reload)
  useHappened(cluster, ['incident.resolved'], over.reload)
  useHappened(cluster, ['alert.'], wrong.reload)
  const totals = useHealthStore(({ all }) => all[cluster]?.state)
  const dealtWith = new Set(open.value?.items.flatMap((incident) => incident.alerts))
  return (
    <article className="detail incidents">
      <header className="detail-head">
        <h1>Incidents</h1>
        <Standing cluster={cluster} />
      </header>
      <section className="panel detail-facts" aria-labelledby="incidents-open">
        <h2 id="incidents-open">Open</h2>
        <Truncated page={open.value} total={totals?.incidentCount} />
        <Told what="open incidents" asked={open}>
          {({ items }) =>
            items.length === 0 ? (
              <p className="dim">No open incidents</p>
            ) : (
              <ul>
                {items.map((each) => (
                  <OpenIncident key={each.id} cluster={cluster} incident={each} onDone={open.reload} />
                ))}
              </ul>
            )
          }
        </Told>
      </section>
      <section className="panel detail-facts" aria-labelledby="incidents-alerts">
        <h2 id="incidents-alerts">Alerts</h2>
        <Truncated page={wrong.value} total={totals?.alertCount} />
        <Told what="alerts" asked={wrong}>
          {({ items, trouble }) => (
            <>
              {trouble !== null && (
                <Notice title="No alert can be raised now" tone="bad">
                  <p>{trouble}</p>
                </Notice>
              )}
              <Alerts
                cluster={cluster}
                all={items.filter((each) => !dealtWith.has(each.id))}
                onDone={wrong.reload}
              />
            </>
          )}
        </Told>
      </section>
      <Unchecked cluster={cluster} />
      <Findings cluster={cluster} />
      <Digest />
      <section className="panel detail-facts" aria-labelledby="incidents-over">
        <h2 id="incidents-over">Over</h2>
        <Told what="incidents that are over" asked={over}>
          {(newest) => <Over key={newest.items[0]?.id ?? ''} cluster={cluster} newest={newest} />}
        </Told>
      </section>
    </article>
  )
}

interface TruncatedProps {
  readonly page: { readonly items: readonly unknown[]; readonly next: string | null } | null
  readonly total: number | undefined
}

function Truncated({ page, total = 0 }: TruncatedProps) {
  if (!page?.next || total <= page.items.length) {
    return null
  }
  return (
    <p className="dim">
      Showing the newest {page.items.length} of {total}
    </p>
  )
}

interface OneProps {
  readonly cluster: string
  readonly incident: Incident
  readonly onDone: () => void
}

function OpenIncident({ cluster, incident, onDone }: OneProps) {
  const { id, severity, summary, state, openedAt, blocked, name } = incident
  return (
    <li className="matter">
      <p className="matter-line">
        <Mark {...look(severity)} label={severity} />
        <a href={path('c', cluster, 'incidents', id)}>{summary}</a>
        <span className="matter-about">
          <Since at={openedAt} /> · {states[state]}
        </span>
      </p>
      {blocked !== null && <p className="matter-about">Nothing is done yet: {blocked}</p>}
      <Handling what="incidents" {...incident} id={id} name={name} onDone={onDone} />
    </li>
  )
}

export function Since({ at }: { readonly at: string }) {
  const seconds = useClock(({ now }) => Math.max(0, Math.floor((now - Date.parse(at)) / 1_000)))
  return (
    <time dateTime={at} title={moment(at)}>
      for {duration(seconds)}
    </time>
  )
}

interface AlertsProps {
  readonly cluster: string
  readonly all: readonly Alert[]
  readonly onDone: () => void
}

function Alerts({ cluster, all, onDone }: AlertsProps) {
  const roots = all.filter((each) => each.cause === null)
  if (roots.length === 0) {
    return <p className="dim">No other alerts.</p>
  }
  const following = (id: string) => all.filter((each) => each.cause === id).length
  return (
    <ul>
      {roots.map((alert) => (
        <li key={alert.id} className="matter">
          <p className="matter-line">
            <Mark {...look(alert.severity)} label={alert.severity} />
            <a href={hrefOf(cluster, alert.target)}>{alert.summary}</a>
            <span className="matter-about">
              <Since at={alert.raisedAt} />
              {following(alert.id) > 0 && ` · ${following(alert.id)} more follow from it`}
            </span>
          </p>
          {alert.why.length > 0 && (
            <details>
              <summary>Why it was raised</summary>
              <Reasons all={alert.why} />
            </details>
          )}
          <Handling what="alerts" {...alert} onDone={onDone} />
        </li>
      ))}
    </ul>
  )
}

function Over({ cluster, newest }: { readonly cluster: string; readonly newest: IncidentPage }) {
  const { busy, refusal, run } = useOrder()
  const [older, setOlder] = useState<IncidentPage>({ items: [], next: newest.next })
  const all = [...newest.items, ...older.items]
  const more = (before: string) =>
    run(async () => {
      const page = await incidents(cluster, 'resolved', before)
      setOlder({ items: [...older.items, ...page.items], next: page.next })
    })
  if (all.length === 0) {
    return <p className="dim">There was none yet.</p>
  }
  return (
    <>
      <ul>
        {all.map(({ id, summary, openedAt, resolvedAt, severity }) => (
          <li key={id} className="matter">
            <p className="matter-line">
              <Mark {...look(severity)} label={severity} />
              <a href={path('c', cluster, 'incidents', id)}>{summary}</a>
              <span className="matter-about">
                {moment(openedAt)}
                {resolvedAt !== null &&
                  ` · over after ${duration((Date.parse(resolvedAt) - Date.parse(openedAt)) / 1_000)}`}
              </span>
            </p>
          </li>
        ))}
      </ul>
      <Refused refusal={refusal} />
      {older.next !== null && (
        <button type="button" className="btn" disabled={busy} onClick={() => void more(older.next ?? '')}>
          {busy ? 'Reading…' : 'Older incidents'}
        </button>
      )}
    </>
  )
}
