import { useShallow } from 'zustand/react/shallow'
import { getClusters, stopDemo, isDemo } from '../clusters/api.ts'
import { finishSetup } from './api.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { getLastSelectedClusterKey, useClusterStore } from '../clusters/store.ts'
import { type LiveStatus, useLiveStatus } from '../clusters/liveStatus.ts'
import { navigate } from '../../lib/navigation.ts'
import { formatResourceCounts } from '../clusters/formatResourceCounts.ts'
import { StatusIcon, type StatusShape, type StatusTone } from '../../components/StatusIcon.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'

export function SetupComplete({ onBack }: { onBack: () => void }) {
  const keys = useClusterStore(useShallow(({ clusters: all }) => Object.keys(all).sort()))
  const { value: listings, reload } = useAnswer('clusters', getClusters)
  const finishing = useOrder()
  const removing = useOrder()
  const demoBesides =
    (listings?.length ?? 0) > 1 && listings?.some((listing) => isDemo(listing) && !listing.paused)
  const looked = getLastSelectedClusterKey()
  const first =
    listings?.find(({ key }) => key === looked)?.key ?? listings?.find((listing) => !isDemo(listing))?.key
  const finish = () =>
    finishing.run(async () => {
      await finishSetup()
      navigate(first === undefined ? '/' : `/c/${encodeURIComponent(first)}`)
    })
  return (
    <div className="ways">
      {keys.length === 0 && (
        <p>Nothing is being watched yet. Clusters are connected in the settings, under Clusters.</p>
      )}
      <ul className="done-list" aria-label="Clusters">
        {keys.map((key) => (
          <Watched key={key} cluster={key} />
        ))}
      </ul>
      {demoBesides && (
        <div className="form-buttons">
          <button
            type="button"
            className="btn"
            disabled={removing.busy}
            onClick={() => void removing.run(stopDemo).then(reload)}
          >
            Stop watching the simulated cluster
          </button>
        </div>
      )}
      <ErrorMessage error={removing.refusal ?? finishing.refusal} />
      <div className="form-buttons">
        <button
          type="button"
          className="btn btn-strong"
          disabled={finishing.busy}
          onClick={() => void finish()}
        >
          To the screen
        </button>
        <button type="button" className="btn btn-bare" onClick={onBack}>
          Back
        </button>
      </div>
    </div>
  )
}

const looks: Partial<Readonly<Record<LiveStatus, { shape: StatusShape; tone: StatusTone }>>> = {
  live: { shape: 'disc', tone: 'good' },
  paused: { shape: 'bars', tone: 'info' },
  blind: { shape: 'cross', tone: 'bad' },
}

function Watched({ cluster }: { cluster: string }) {
  const live = useLiveStatus(cluster)
  const words = useClusterStore(({ clusters: all }) => {
    const seen = all[cluster]
    if (!seen || seen.header.observedAt === null) {
      return null
    }
    return formatResourceCounts(seen)
  })
  const name = useClusterStore(({ clusters: all }) => all[cluster]?.header.name ?? cluster)
  return (
    <li>
      <StatusIcon {...(looks[live] ?? { shape: 'spin', tone: 'info' })} />
      <b>{name}</b> <span className="dim">{words ?? 'being read for the first time'}</span>
      <span className="done-live">{live}</span>
    </li>
  )
}
