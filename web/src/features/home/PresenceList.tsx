import { getPresenceHistory } from './api.ts'
import type { PersonView } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { presenceDisplay } from './stateDisplay.ts'
import { useOnEvent } from '../activity/events/useOnEvent.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'

interface Props {
  readonly people: readonly PersonView[]
  /** False where it is not noted who is at home. */
  readonly on: boolean
}

export const PresenceList = ({ people, on }: Props) => (
  <section className="panel detail-facts" aria-labelledby="home-people">
    <h2 id="home-people">Who is there</h2>
    {!on && <p className="dim">It is not noted who is at home.</p>}
    {on && people.length === 0 && <p className="dim">It is not set up who lives here.</p>}
    <ul className="house-rows">
      {people.map((person) => {
        const { text: words, ...mark } = presenceDisplay(person)
        return (
          <li key={person.name}>
            <span className="house-name">
              <StatusIcon {...mark} /> {person.name}
            </span>
            <span>
              {words}
              <span className="dim">
                {person.state !== null && person.since && ` since ${formatTimestamp(person.since)}`}
                {person.why && `: ${person.why}`}
              </span>
            </span>
          </li>
        )
      })}
    </ul>
    {people.length > 0 && <History />}
  </section>
)

function History() {
  const asked = useAnswer('presence', getPresenceHistory)
  useOnEvent(null, ['home.presence'], asked.reload)
  return (
    <details>
      <summary>Who came and went in the last week</summary>
      <QueryBoundary subject="who came and went" query={asked} lines={2}>
        {(rows) => (
          <ul className="house-rows" aria-label="Who came and went">
            {rows.map(({ person, home, at }) => (
              <li key={`${person} ${at}`}>
                <span className="house-name">{person}</span>
                <span>
                  {home ? 'came home' : 'left'} <span className="dim">{formatTimestamp(at)}</span>
                </span>
              </li>
            ))}
          </ul>
        )}
      </QueryBoundary>
    </details>
  )
}
