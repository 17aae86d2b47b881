import { useOpenIncidents } from '../../hub/incidents.ts'
import { duration } from '../../lib/format.ts'
import { path } from '../../lib/match.ts'
import { useClock } from '../../stores/clock.ts'
import { useCluster } from '../../stores/clusters.ts'
import { useHealthStore } from '../../stores/health.ts'
import { states } from '../../stores/monitoring.ts'
import { Mark } from '../../ui/Mark.tsx'
import { Loading } from '../../ui/Notice.tsx'
import { look } from '../../ui/states.ts'
import { Told } from '../../ui/Told.tsx'
import './incidents.css'

const SHOWN = 5

export default function Incidents() {
  const key = useCluster((cluster) => cluster.key)
  return key === null ? <Loading what="incidents" lines={2} /> : <Open key={key} cluster={key} />
}

const howLong = (seconds: number) => (seconds < 60 ? 'just now' : duration(seconds))

function Open({ cluster }: { readonly cluster: string }) {
  const asked = useOpenIncidents(cluster)
  const total = useHealthStore(({ all }) => all[cluster]?.state.incidentCount ?? 0)
  // Minutes are fine enough here, so that a calm page rests.
  const now = useClock((clock) => Math.floor(clock.now / 60_000) * 60)
  return (
    <Told what="open incidents" asked={asked} lines={2}>
      {({ items, next }) =>
        items.length === 0 ? (
          <p className="open-none">No open incidents</p>
        ) : (
          <ul className="open-incidents">
            {items.slice(0, SHOWN).map(({ id, severity, summary, state, openedAt }) => (
              <li key={id}>
                <Mark {...look(severity)} label={severity} />
                <a href={path('c', cluster, 'incidents', id)}>{summary}</a>
                <span>
                  {states[state]} · {howLong(now - Date.parse(openedAt) / 1_000)}
                </span>
              </li>
            ))}
            {items.length > SHOWN && (
              <li>
                <a href={path('c', cluster, 'incidents')}>
                  {Math.max(items.length, next === null ? 0 : total) - SHOWN} more
                </a>
              </li>
            )}
          </ul>
        )
      }
    </Told>
  )
}
