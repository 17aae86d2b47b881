import { useDeferredValue, useEffect, useMemo } from 'react'
import { loadEvents } from '../activity/events/live.ts'
import { reloadForNewVersion } from '../../lib/versionLive.ts'
import { keepScreenAwake } from '../../lib/wakeLock.ts'
import { GlobeView } from '../overview/globe/GlobeView.tsx'
import { BreakGlassBanner } from '../approvals/BreakGlassBanner.tsx'
import { useClockStore } from '../../lib/clockStore.ts'
import { selectCluster, useClusterKey, useClusterStore } from '../clusters/store.ts'
import { feedKey, useEventStore } from '../activity/events/store.ts'
import { summarizeHealth, selectHealth, useHealthStore, useServerHealth } from '../clusters/healthStore.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { getLiveStatus, useLiveStatus } from '../clusters/liveStatus.ts'
import { navigate } from '../../lib/navigation.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { useSessionStore } from '../auth/store.ts'
import { type Slide, buildSlides } from './slides.ts'
import { useVersionStore } from '../../lib/versionStore.ts'
import { useWallStore } from './store.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { Notice } from '../../components/Notice.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { Wordmark } from '../../components/Wordmark.tsx'
import { Clock } from '../../components/Clock.tsx'
import { liveStatusAppearance } from '../clusters/liveStatusAppearance.ts'
import { SlideView } from './SlideView.tsx'
import './wall.css'

const TURN = 15_000

export default function WallPage() {
  const status = useSessionStore((session) => session.status)
  return status === 'signedIn' ? <Display /> : <Locked />
}

function Locked() {
  const refusal = useWallStore((wall) => wall.error)
  const expired = useSessionStore((session) => session.expired)
  return (
    <main className="gate">
      <h1 className="sr-only">Wall display</h1>
      <Wordmark large />
      <Notice title="This display is not let in" tone="warn">
        <p>{refusal ?? (expired ? 'Its access has ended.' : 'It was opened without its link.')}</p>
        <p>An administrator can create a link under Settings → Wall displays.</p>
        <a className="btn" href="/">
          Sign in by name
        </a>
      </Notice>
    </main>
  )
}

/** The slides of all clusters, one after another. */
function useSlides(): readonly Slide[] {
  const all = useDeferredValue(useClusterStore((state) => state.clusters))
  const feeds = useEventStore((state) => state.feeds)
  const health = useHealthStore()
  const link = useConnectionStore((state) => state.status)
  const minute = useClockStore((state) => state.now - (state.now % 60_000))
  const moment = useClockStore((state) => state.now - (state.now % TURN))
  const keys = Object.keys(all).sort().join('\n')
  // What failed is asked for again with the next minute and the next connection.
  // biome-ignore lint/correctness/useExhaustiveDependencies: both are reasons to ask again
  useEffect(() => {
    for (const key of keys.split('\n').filter(Boolean)) {
      const status = useEventStore.getState().feeds[feedKey(key, 'error')]?.status
      if (status === undefined || status === 'failed') {
        void loadEvents(key, 'error', false)
      }
    }
  }, [keys, link, minute])
  // biome-ignore lint/correctness/useExhaustiveDependencies: how live it is hangs from the connection too
  return useMemo(
    () =>
      Object.values(all)
        .sort((a, b) => a.key.localeCompare(b.key))
        .flatMap((cluster) => {
          const feed = feeds[feedKey(cluster.key, 'error')]
          const unread = feed?.status === 'failed' && feed.items.length === 0
          return buildSlides(
            cluster,
            getLiveStatus(cluster.key, moment),
            unread ? null : (feed?.items ?? []),
            minute,
            selectHealth(health, cluster.key),
          )
        }),
    [all, feeds, health, link, moment, minute],
  )
}

/** Whoever is signed in by name may go back to the screen by Escape; a display has nowhere else to go. */
function useLeaving(): void {
  const wall = useSessionStore((session) => session.wall)
  useEffect(() => {
    if (wall) {
      return
    }
    const leave = (event: KeyboardEvent) => {
      if (event.key === 'Escape') {
        navigate('/')
      }
    }
    document.addEventListener('keydown', leave)
    return () => document.removeEventListener('keydown', leave)
  }, [wall])
}

function Display() {
  const slides = useSlides()
  const turn = useClockStore((state) => Math.floor(state.now / TURN))
  const slide = slides[turn % Math.max(1, slides.length)]
  const about = slide?.cluster
  useEffect(() => keepScreenAwake(), [])
  useLeaving()
  const newer = useVersionStore((version) => version.updateAvailable)
  // Nobody stands before it to press a button.
  useEffect(() => {
    if (newer) {
      reloadForNewVersion()
    }
  }, [newer])
  useEffect(() => {
    if (about !== undefined) {
      selectCluster(about)
    }
  }, [about])
  const key = useClusterKey()
  const cluster = useDeferredValue(useClusterStore(({ clusters: all }) => (key === null ? null : (all[key] ?? null))))
  return (
    <main className="wall">
      <h1 className="sr-only">Wall display</h1>
      <div>
        <header className="wall-head">
          <Wordmark />
          <Others current={cluster?.key ?? null} />
          <Clock />
        </header>
        <BreakGlassBanner />
      </div>
      <Sentence cluster={cluster} />
      <div className="wall-body">
        <div className="wall-globe">{cluster && <GlobeView cluster={cluster} />}</div>
        {slide && <SlideView key={slide.id} slide={slide} />}
      </div>
      <ol className="wall-turns" aria-hidden="true">
        {slides.map((each) => (
          <li key={each.id} data-on={each === slide} />
        ))}
      </ol>
    </main>
  )
}

function Sentence({ cluster }: { cluster: Cluster | null }) {
  const live = useLiveStatus(cluster?.key)
  const server = useServerHealth(cluster?.key)
  const { level, summary: sentence } = useMemo(() => summarizeHealth(cluster, live, server), [cluster, live, server])
  return (
    <p className="wall-sentence" role="status" data-level={level}>
      <StatusIcon {...statusAppearance(level)} label={level} />
      <span>{sentence}</span>
    </p>
  )
}

/** Every cluster by name and state, so that none is out of sight while another is shown. */
function Others({ current }: { current: string | null }) {
  const keys = useClusterStore(({ clusters: all }) => Object.keys(all).sort().join('\n'))
  return (
    <ul className="wall-clusters">
      {keys
        .split('\n')
        .filter(Boolean)
        .map((key) => (
          <Other key={key} cluster={key} current={key === current} />
        ))}
    </ul>
  )
}

function Other({ cluster, current }: { cluster: string; current: boolean }) {
  const name = useClusterStore(({ clusters: all }) => all[cluster]?.header.name ?? cluster)
  const whole = useDeferredValue(useClusterStore(({ clusters: all }) => all[cluster] ?? null))
  const live = useLiveStatus(cluster)
  const { word } = liveStatusAppearance[live]
  const server = useServerHealth(cluster)
  const { level } = useMemo(() => summarizeHealth(whole, live, server), [whole, live, server])
  return (
    <li aria-current={current ? 'true' : undefined}>
      <StatusIcon {...statusAppearance(level)} label={level} />
      <span>{name}</span>
      {word !== 'Live' && <b>{word}</b>}
    </li>
  )
}
