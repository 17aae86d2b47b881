import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useEffect, useId, useRef } from 'react'
import { Stages } from '../../components/status/Stages.tsx'
import type { PowerOverview, PowerSequence, UpsStatus } from '../../contract/rest.gen.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { useUpsList } from '../ups/api.ts'
import { BatteryGauge } from '../ups/BatteryGauge.tsx'
import { powerOverviewQuery, REFRESH_INTERVAL_MS } from './api.ts'
import { getShutdownPercent, usesUps } from './planTimeline.ts'
import { describeOutlook, describeSequence, getSubject } from './powerText.ts'
import { getSequenceStages, isStart } from './sequenceTimeline.ts'
import './power.css'

/** A banner during a power cut, a shutdown or a start. `cluster` is empty for all clusters. */
export default function PowerNow({ cluster }: { readonly cluster: string }) {
  const isViewer = useHasRole('viewer')
  const isScoped = useIsScopedUser()
  return isViewer && !isScoped ? <Banners scope={cluster} /> : null
}

function Banners({ scope }: { readonly scope: string }) {
  const clusters = useScopedClusters(scope)
  const { data, isError } = useUpsList()
  return clusters.map((cluster) => (
    <ClusterBanner
      key={cluster.key}
      cluster={cluster}
      upses={data?.items.filter((ups) => ups.cluster === cluster.key) ?? []}
      isCurrent={!isError}
    />
  ))
}

/** Lost contact does not end a power cut. */
const isInCut = ({ state, lastKnownState }: UpsStatus) =>
  state === 'onBattery' || (state === 'noContact' && lastKnownState === 'onBattery')

/** One of several nodes can stay off for weeks, which is no news. */
const findSequence = (overview: PowerOverview | undefined) =>
  overview?.sequences.find(
    ({ state, isRunning, node, isStandalone }) =>
      state !== 'completed' && (isRunning || node === null || isStandalone),
  )

const countRunning = ({ guests }: Cluster) =>
  [...guests.values()].filter(({ status }) => status === 'running').length

/** Polls only during a power cut or a sequence. A sequence that another user begins shows in the guests first. */
function useOverview(cluster: Cluster, hasCut: boolean): PowerOverview | undefined {
  const { data, refetch } = useQuery({
    ...powerOverviewQuery(cluster.key),
    refetchInterval: ({ state }) => (hasCut || findSequence(state.data) ? REFRESH_INTERVAL_MS : false),
  })
  const activity = `${countRunning(cluster)} ${cluster.header.unreachableSince}`
  const lastActivity = useRef(activity)
  useEffect(() => {
    if (lastActivity.current !== activity) {
      lastActivity.current = activity
      void refetch()
    }
  }, [activity, refetch])
  return data
}

function getTone(sequence: PowerSequence | undefined, hasCut: boolean) {
  if (hasCut) {
    return 'bad'
  }
  return sequence?.isRunning && isStart(sequence) ? 'info' : 'warn'
}

function describeNext(overview: PowerOverview | undefined, cut: UpsStatus | undefined, cluster: Cluster) {
  const sequence = findSequence(overview)
  if (!overview || sequence?.isRunning) {
    return null
  }
  const { plan } = overview
  if (cut && (!sequence || sequence.isEarlyStop)) {
    return describeOutlook(plan && usesUps(plan, cut) ? plan : null, getSubject(cluster))
  }
  return sequence?.isAutomatic && (!cut || sequence.state === 'off') ? plan?.status : null
}

interface BannerProps {
  readonly cluster: Cluster
  readonly upses: readonly UpsStatus[]
  readonly isCurrent: boolean
}

function ClusterBanner({ cluster, upses, isCurrent }: BannerProps) {
  const titleId = useId()
  const cut = upses.find(isInCut)
  const overview = useOverview(cluster, cut !== undefined)
  const sequence = findSequence(overview)
  if (!cut && !sequence) {
    return null
  }
  const ups = cut ?? (sequence?.isAutomatic ? upses[0] : undefined)
  const cutTitle =
    cut?.state === 'onBattery'
      ? `Power cut: ${cut.name} is on battery`
      : `Power cut: no contact with ${cut?.name}`
  const isShutdownAhead = cut !== undefined && (!sequence || sequence.isEarlyStop)
  const next = describeNext(overview, cut, cluster)
  const path = scopedPath(cluster.key, 'power')
  return (
    <section
      className="card card-alert power-now"
      data-tone={getTone(sequence, cut !== undefined)}
      aria-labelledby={titleId}
    >
      <div className="power-now-header">
        <div className="power-now-text" role="status">
          <h2 id={titleId}>
            {sequence && !(cut && sequence.state === 'paused')
              ? describeSequence(sequence, cluster)
              : cutTitle}
          </h2>
          {next && <p>{next}</p>}
          {sequence && !isStart(sequence) && sequence.shutdownProblems.length > 0 && (
            <p className="text-warn">{sequence.shutdownProblems.at(-1)}</p>
          )}
        </div>
        {ups && (
          <BatteryGauge
            ups={ups}
            isCurrent={isCurrent}
            shutdownPercent={isShutdownAhead ? getShutdownPercent(overview?.plan, ups) : undefined}
          />
        )}
        <Link className="btn" to={path} href={path}>
          Open Power
        </Link>
      </div>
      {sequence && <Stages label="Progress" stages={getSequenceStages(sequence, cluster)} />}
    </section>
  )
}
