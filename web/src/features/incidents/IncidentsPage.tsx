import { useState } from 'react'
import { getAlerts, getIncidents } from './api.ts'
import type { PageProps } from '../../lib/pageDefinition.ts'
import type { Alert, Incident, IncidentPage } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { formatDuration, formatTimestamp } from '../../lib/format.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { AlertControls } from './AlertControls.tsx'
import { EvidenceList } from './EvidenceList.tsx'
import { useClockStore } from '../../lib/clockStore.ts'
import { useCluster } from '../clusters/store.ts'
import { useHealthStore } from '../clusters/healthStore.ts'
import { targetHref, INCIDENT_STATE_LABELS } from './incidentDisplay.ts'
import { useOnEvent } from '../activity/events/useOnEvent.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { Notice } from '../../components/Notice.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { DailyDigest } from './DailyDigest.tsx'
import { FindingList } from './FindingList.tsx'
import { AutonomyStatus } from './AutonomyStatus.tsx'
import { IncidentDetail } from './IncidentDetail.tsx'
import { UncheckedList } from './UncheckedList.tsx'
import './incident-controls.css'
import './incidents-page.css'

/** What is wrong and what is done about it, or the story of one incident. */
export default function IncidentsPage({ cluster, params: { id } }: PageProps) {
  const home = useCluster((whole) => whole.header.name)
  useDocumentTitle('Incidents', home)
  return id === undefined ? <All cluster={cluster} /> : <IncidentDetail key={id} cluster={cluster} id={id} />
}

function All({ cluster }: { readonly cluster: string }) {
  const open = useAnswer(`incidents ${cluster}`, () => getIncidents(cluster, 'open'))
  const wrong = useAnswer(`alerts ${cluster}`, () => getAlerts(cluster))
  const over = useAnswer(`incidents over ${cluster}`, () => getIncidents(cluster, 'resolved'))
  useOnEvent(cluster, ['incident.'], open.reload)
  useOnEvent(cluster, ['incident.resolved'], over.reload)
  useOnEvent(cluster, ['alert.'], wrong.reload)
  const totals = useHealthStore(({ all }) => all[cluster]?.state)
  const dealtWith = new Set(open.value?.items.flatMap((incident) => incident.alerts))
  return (
    <article className="detail incidents">
      <header className="detail-head">
        <h1>Incidents</h1>
        <AutonomyStatus cluster={cluster} />
      </header>
      <section className="panel detail-facts" aria-labelledby="incidents-open">
        <h2 id="incidents-open">Open</h2>
        <Truncated page={open.value} total={totals?.incidentCount} />
        <QueryBoundary subject="open incidents" query={open}>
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
        </QueryBoundary>
      </section>
      <section className="panel detail-facts" aria-labelledby="incidents-alerts">
        <h2 id="incidents-alerts">Alerts</h2>
        <Truncated page={wrong.value} total={totals?.alertCount} />
        <QueryBoundary subject="alerts" query={wrong}>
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
        </QueryBoundary>
      </section>
      <UncheckedList cluster={cluster} />
      <FindingList cluster={cluster} />
      <DailyDigest />
      <section className="panel detail-facts" aria-labelledby="incidents-over">
        <h2 id="incidents-over">Over</h2>
        <QueryBoundary subject="incidents that are over" query={over}>
          {(newest) => <Over key={newest.items[0]?.id ?? ''} cluster={cluster} newest={newest} />}
        </QueryBoundary>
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
        <StatusIcon {...statusAppearance(severity)} label={severity} />
        <a href={buildPath('c', cluster, 'incidents', id)}>{summary}</a>
        <span className="matter-about">
          <ElapsedTime at={openedAt} /> · {INCIDENT_STATE_LABELS[state]}
        </span>
      </p>
      {blocked !== null && <p className="matter-about">Nothing is done yet: {blocked}</p>}
      <AlertControls what="incidents" {...incident} id={id} name={name} onDone={onDone} />
    </li>
  )
}

export function ElapsedTime({ at }: { readonly at: string }) {
  const seconds = useClockStore(({ now }) => Math.max(0, Math.floor((now - Date.parse(at)) / 1_000)))
  return (
    <time dateTime={at} title={formatTimestamp(at)}>
      for {formatDuration(seconds)}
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
            <StatusIcon {...statusAppearance(alert.severity)} label={alert.severity} />
            <a href={targetHref(cluster, alert.target)}>{alert.summary}</a>
            <span className="matter-about">
              <ElapsedTime at={alert.raisedAt} />
              {following(alert.id) > 0 && ` · ${following(alert.id)} more follow from it`}
            </span>
          </p>
          {alert.why.length > 0 && (
            <details>
              <summary>Why it was raised</summary>
              <EvidenceList all={alert.why} />
            </details>
          )}
          <AlertControls what="alerts" {...alert} onDone={onDone} />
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
      const page = await getIncidents(cluster, 'resolved', before)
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
              <StatusIcon {...statusAppearance(severity)} label={severity} />
              <a href={buildPath('c', cluster, 'incidents', id)}>{summary}</a>
              <span className="matter-about">
                {formatTimestamp(openedAt)}
                {resolvedAt !== null &&
                  ` · over after ${formatDuration((Date.parse(resolvedAt) - Date.parse(openedAt)) / 1_000)}`}
              </span>
            </p>
          </li>
        ))}
      </ul>
      <ErrorMessage error={refusal} />
      {older.next !== null && (
        <button type="button" className="btn" disabled={busy} onClick={() => void more(older.next ?? '')}>
          {busy ? 'Reading…' : 'Older incidents'}
        </button>
      )}
    </>
  )
}
