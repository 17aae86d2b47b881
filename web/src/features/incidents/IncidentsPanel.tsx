import { useOpenIncidents } from './useOpenIncidents.ts'
import { formatDuration } from '../../lib/format.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { useCluster } from '../clusters/store.ts'
import { useHealthStore } from '../clusters/healthStore.ts'
import { INCIDENT_STATE_LABELS } from './incidentDisplay.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { Loading } from '../../components/Notice.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import './incidents-panel.css'

const SHOWN = 5

export default function IncidentsPanel() {
  const key = useCluster((cluster) => cluster.key)
  return key === null ? <Loading subject="incidents" lines={2} /> : <Open key={key} cluster={key} />
}

const howLong = (seconds: number) => (seconds < 60 ? 'just now' : formatDuration(seconds))

function Open({ cluster }: { readonly cluster: string }) {
  const asked = useOpenIncidents(cluster)
  const total = useHealthStore(({ all }) => all[cluster]?.state.incidentCount ?? 0)
  // Minutes are fine enough here, so that a calm page rests.
  const now = useClockStore((clock) => Math.floor(clock.now / 60_000) * 60)
  return (
    <QueryBoundary subject="open incidents" query={asked} lines={2}>
      {({ items, next }) =>
        items.length === 0 ? (
          <p className="open-none">No open incidents</p>
        ) : (
          <ul className="open-incidents">
            {items.slice(0, SHOWN).map(({ id, severity, summary, state, openedAt }) => (
              <li key={id}>
                <StatusIcon {...statusAppearance(severity)} label={severity} />
                <a href={buildPath('c', cluster, 'incidents', id)}>{summary}</a>
                <span>
                  {INCIDENT_STATE_LABELS[state]} · {howLong(now - Date.parse(openedAt) / 1_000)}
                </span>
              </li>
            ))}
            {items.length > SHOWN && (
              <li>
                <a href={buildPath('c', cluster, 'incidents')}>
                  {Math.max(items.length, next === null ? 0 : total) - SHOWN} more
                </a>
              </li>
            )}
          </ul>
        )
      }
    </QueryBoundary>
  )
}
