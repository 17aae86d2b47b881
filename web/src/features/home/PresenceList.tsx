import { useQuery } from '@tanstack/react-query'
import { Panel } from '../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { PersonView } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { useOnEvent } from '../events/useOnEvent.ts'
import { getPresenceHistory } from './api.ts'
import { presenceDisplay } from './stateDisplay.ts'

interface Props {
  readonly people: readonly PersonView[]
  /** False if presence tracking is off. */
  readonly on: boolean
}

export const PresenceList = ({ people, on }: Props) => (
  <Panel title="Presence">
    {!on && <p className="dim">Presence tracking is off.</p>}
    {on && people.length === 0 && <p className="dim">No residents</p>}
    <ul className="home-rows">
      {people.map((person) => {
        const { text, ...icon } = presenceDisplay(person)
        return (
          <li key={person.name}>
            <span className="home-name">
              <StatusIcon {...icon} /> {person.name}
            </span>
            <span>
              {text}
              <span className="dim">
                {person.state !== null && person.since && ` since ${formatTimestamp(person.since)}`}
                {person.reason && `: ${person.reason}`}
              </span>
            </span>
          </li>
        )
      })}
    </ul>
    {people.length > 0 && <History />}
  </Panel>
)

function History() {
  const query = useQuery({ queryKey: ['presence'], queryFn: getPresenceHistory })
  useOnEvent(null, ['home.presence'], () => void query.refetch())
  return (
    <details>
      <summary>History (last 7 days)</summary>
      <QueryBoundary subject="presence history" query={query} lines={2}>
        {(rows) => (
          <ul className="home-rows" aria-label="Presence history">
            {rows.map(({ person, home, at }) => (
              <li key={`${person} ${at}`}>
                <span className="home-name">{person}</span>
                <span>
                  {home ? 'Arrived' : 'Left'} <span className="dim">{formatTimestamp(at)}</span>
                </span>
              </li>
            ))}
          </ul>
        )}
      </QueryBoundary>
    </details>
  )
}
