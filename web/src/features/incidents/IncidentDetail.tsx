import { getIncident as read } from './api.ts'
import type { Incident, IncidentDetails } from '../../contract/rest.gen.ts'
import { reviewFix } from './useOpenIncidents.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { formatDate, formatTimestamp } from '../../lib/format.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { AlertControls } from './AlertControls.tsx'
import { ProposedFixButton } from './ProposedFixButton.tsx'
import { EvidenceList } from './EvidenceList.tsx'
import { targetHref, INCIDENT_STATE_LABELS } from './incidentDisplay.ts'
import { useHasRole } from '../auth/store.ts'
import { useOnEvent } from '../activity/events/useOnEvent.ts'
import { EventRow } from '../../components/EventRow.tsx'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { NotFound } from '../../components/NotFound.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'

/** One incident as it goes on: how it stands, what was found out, and all that happened in it. */
export function IncidentDetail({ cluster, id }: { readonly cluster: string; readonly id: string }) {
  const asked = useAnswer(`incident ${id}`, () => read(id))
  useOnEvent(cluster, ['incident.', 'approval.'], asked.reload)
  useDocumentTitle(asked.value?.incident.summary, 'Incident')
  if (asked.refusal?.status === 404) {
    return (
      <NotFound subject="incident" href={buildPath('c', cluster, 'incidents')}>
        <p>There never was one under this address, or it was long ago.</p>
      </NotFound>
    )
  }
  return (
    <article className="detail">
      <QueryBoundary subject="the incident" query={asked} lines={9}>
        {(story) => <Story cluster={cluster} story={story} onDone={asked.reload} />}
      </QueryBoundary>
    </article>
  )
}

interface Props {
  readonly cluster: string
  readonly story: IncidentDetails
  readonly onDone: () => void
}

function Story({ cluster, story: { incident, events }, onDone }: Props) {
  const { severity, summary, state, target, name, openedAt, resolvedAt, evidence, guess, blocked } = incident
  return (
    <>
      <header className="detail-head">
        <StatusIcon {...statusAppearance(resolvedAt === null ? severity : 'ok')} label={severity} />
        <h1>{summary}</h1>
        <span className="detail-state" role="status">
          {INCIDENT_STATE_LABELS[state]}
        </span>
      </header>
      <section className="panel detail-facts">
        <p className="matter-line">
          <a className="detail-link" href={targetHref(cluster, target)}>
            {name}
          </a>
          <span className="matter-about">
            since {formatTimestamp(openedAt)}
            {resolvedAt !== null && `, over ${formatTimestamp(resolvedAt)}`}
          </span>
          <span className="matter-about">
            <a className="detail-link" href={buildPath('c', cluster, 'past', openedAt)}>
              The cluster at that time
            </a>
          </span>
        </p>
        {blocked !== null && <p role="status">Nothing is done yet: {blocked}</p>}
        {resolvedAt === null && <Cure incident={incident} onDone={onDone} />}
        {resolvedAt === null && <Offers cluster={cluster} offers={incident.offers} />}
        {resolvedAt === null && <AlertControls what="incidents" {...incident} onDone={onDone} />}
      </section>
      {(evidence.length > 0 || guess !== null) && (
        <section className="panel detail-facts" aria-labelledby="incident-evidence">
          <h2 id="incident-evidence">What was found out</h2>
          <EvidenceList all={evidence} />
          {guess !== null && (
            <p className="incidents-guess">
              <b>A model's guess:</b> {guess}
            </p>
          )}
        </section>
      )}
      <section className="panel detail-facts" aria-labelledby="incident-story">
        <h2 id="incident-story">What happened</h2>
        <ol className="incidents-story">
          {events.map((event, i) => (
            <EventRow
              key={event.id}
              timestamp={event.at}
              severity={event.severity}
              summary={event.summary}
              subject={event.actor ?? event.source}
              showDate={i === 0 || formatDate(events[i - 1]?.at ?? '') !== formatDate(event.at)}
            />
          ))}
        </ol>
        <Attempts incident={incident} />
      </section>
    </>
  )
}

/** The cure that waits for a person: planned on how things are now, not on how they were at night. */
function Cure({
  incident: { id, proposal },
  onDone,
}: {
  readonly incident: Incident
  readonly onDone: () => void
}) {
  const may = useHasRole('operator')
  const { busy, refusal, run } = useOrder()
  if (proposal === null) {
    return null
  }
  const plan = () =>
    run(async () => {
      await reviewFix(id)
      onDone()
    })
  return (
    <div className="incidents-cure">
      <p>
        <b>Proposed:</b> {proposal.inWords}
      </p>
      {may && (
        <button type="button" className="btn btn-strong" disabled={busy} onClick={() => void plan()}>
          {busy ? 'Planning…' : 'Look at it and decide'}
        </button>
      )}
      <ErrorMessage error={refusal} />
    </div>
  )
}

/** What else would help; whoever chooses one sees its plan first. */
function Offers({ cluster, offers }: { readonly cluster: string; readonly offers: Incident['offers'] }) {
  const may = useHasRole('operator')
  if (!may || offers.length === 0) {
    return null
  }
  return (
    <details>
      <summary>What else would help</summary>
      <div className="handling">
        {offers.map((offer) => (
          <ProposedFixButton key={offer.arguments} cluster={cluster} offer={offer} />
        ))}
      </div>
    </details>
  )
}

function Attempts({ incident: { attempts } }: { readonly incident: Incident }) {
  const admin = useHasRole('admin')
  const made = attempts.filter(({ auditId }) => auditId !== null)
  if (!admin || made.length === 0) {
    return null
  }
  return (
    <p className="matter-about">
      In the audit:{' '}
      {made.map(({ auditId, at }) => (
        <a key={auditId} className="detail-link" href={buildPath('audit', auditId ?? '')}>
          the call of {formatTimestamp(at)}
        </a>
      ))}
    </p>
  )
}
