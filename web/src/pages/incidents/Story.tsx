import { incident as read } from '../../api/monitoring.ts'
import type { Incident, IncidentDetails } from '../../contract/rest.gen.ts'
import { reviewFix } from '../../hub/incidents.ts'
import { useAnswer } from '../../hub/useAnswer.ts'
import { useOrder } from '../../hub/useOrder.ts'
import { day, moment } from '../../lib/format.ts'
import { path } from '../../lib/match.ts'
import { useTitle } from '../../lib/title.ts'
import { Handling } from '../../parts/monitoring/Handling.tsx'
import { Offer } from '../../parts/monitoring/Offer.tsx'
import { Reasons } from '../../parts/monitoring/Reasons.tsx'
import { hrefOf, states } from '../../stores/monitoring.ts'
import { useMay } from '../../stores/session.ts'
import { useHappened } from '../../stores/useHappened.ts'
import { EventRow } from '../../ui/EventRow.tsx'
import { Mark } from '../../ui/Mark.tsx'
import { NoSuch } from '../../ui/NoSuch.tsx'
import { Refused } from '../../ui/Refused.tsx'
import { look } from '../../ui/states.ts'
import { Told } from '../../ui/Told.tsx'

/** One incident as it goes on: how it stands, what was found out, and all that happened in it. */
export function Watch({ cluster, id }: { readonly cluster: string; readonly id: string }) {
  const asked = useAnswer(`incident ${id}`, () => read(id))
  useHappened(cluster, ['incident.', 'approval.'], asked.reload)
  useTitle(asked.value?.incident.summary, 'Incident')
  if (asked.refusal?.status === 404) {
    return (
      <NoSuch what="incident" href={path('c', cluster, 'incidents')}>
        <p>There never was one under this address, or it was long ago.</p>
      </NoSuch>
    )
  }
  return (
    <article className="detail">
      <Told what="the incident" asked={asked} lines={9}>
        {(story) => <Story cluster={cluster} story={story} onDone={asked.reload} />}
      </Told>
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
        <Mark {...look(resolvedAt === null ? severity : 'ok')} label={severity} />
        <h1>{summary}</h1>
        <span className="detail-state" role="status">
          {states[state]}
        </span>
      </header>
      <section className="panel detail-facts">
        <p className="matter-line">
          <a className="detail-link" href={hrefOf(cluster, target)}>
            {name}
          </a>
          <span className="matter-about">
            since {moment(openedAt)}
            {resolvedAt !== null && `, over ${moment(resolvedAt)}`}
          </span>
          <span className="matter-about">
            <a className="detail-link" href={path('c', cluster, 'past', openedAt)}>
              The cluster at that time
            </a>
          </span>
        </p>
        {blocked !== null && <p role="status">Nothing is done yet: {blocked}</p>}
        {resolvedAt === null && <Cure incident={incident} onDone={onDone} />}
        {resolvedAt === null && <Offers cluster={cluster} offers={incident.offers} />}
        {resolvedAt === null && <Handling what="incidents" {...incident} onDone={onDone} />}
      </section>
      {(evidence.length > 0 || guess !== null) && (
        <section className="panel detail-facts" aria-labelledby="incident-evidence">
          <h2 id="incident-evidence">What was found out</h2>
          <Reasons all={evidence} />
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
              at={event.at}
              severity={event.severity}
              summary={event.summary}
              about={event.actor ?? event.source}
              newDay={i === 0 || day(events[i - 1]?.at ?? '') !== day(event.at)}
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
  const may = useMay('operator')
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
      <Refused refusal={refusal} />
    </div>
  )
}

/** What else would help; whoever chooses one sees its plan first. */
function Offers({ cluster, offers }: { readonly cluster: string; readonly offers: Incident['offers'] }) {
  const may = useMay('operator')
  if (!may || offers.length === 0) {
    return null
  }
  return (
    <details>
      <summary>What else would help</summary>
      <div className="handling">
        {offers.map((offer) => (
          <Offer key={offer.arguments} cluster={cluster} offer={offer} />
        ))}
      </div>
    </details>
  )
}

function Attempts({ incident: { attempts } }: { readonly incident: Incident }) {
  const admin = useMay('admin')
  const made = attempts.filter(({ auditId }) => auditId !== null)
  if (!admin || made.length === 0) {
    return null
  }
  return (
    <p className="matter-about">
      In the audit:{' '}
      {made.map(({ auditId, at }) => (
        <a key={auditId} className="detail-link" href={path('audit', auditId ?? '')}>
          the call of {moment(at)}
        </a>
      ))}
    </p>
  )
}
