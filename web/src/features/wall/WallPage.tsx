import { Link } from '@tanstack/react-router'
import { useEffect, useMemo } from 'react'
import { Clock } from '../../components/Clock.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import { Wordmark } from '../../components/Wordmark.tsx'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { holdWakeLock } from '../../lib/browser/wakeLock.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { navigate } from '../../lib/routing/navigation.ts'
import { reloadForNewVersion } from '../../lib/version/versionLive.ts'
import { useVersionStore } from '../../lib/version/versionStore.ts'
import { BreakGlassBanner } from '../approvals/BreakGlassBanner.tsx'
import { useSessionStore } from '../auth/store.ts'
import { useWallStore } from '../auth/wallStore.ts'
import { useClusterListStore } from '../clusters/clusterListStore.ts'
import { liveStatusAppearance } from '../clusters/liveStatusAppearance.ts'
import { type ClusterStatus, useClusterStatuses } from '../clusters/useClusterStatuses.ts'
import { GlobeView } from '../overview/globe/GlobeView.tsx'
import { getHeadline } from '../overview/health/headline.ts'
import { formatProblemCount } from '../problems/problemDisplay.ts'
import { useProblems } from '../problems/useProblems.ts'
import { SlideView } from './SlideView.tsx'
import { useSlides } from './useSlides.ts'
import { SignOutDisplayButton, UnusedLinkNotice } from './WallSession.tsx'
import './wall.css'

const SLIDE_DURATION_MS = 15_000

export default function WallPage() {
  useDocumentTitle('Wall display')
  const status = useSessionStore((session) => session.status)
  return status === 'signedIn' ? <Display /> : <SignedOut />
}

function SignedOut() {
  const error = useWallStore((wall) => wall.error)
  const expired = useSessionStore((session) => session.expired)
  const reason = expired
    ? 'Its access has expired or was revoked.'
    : 'It was opened without a wall display link.'
  return (
    <main className="wall-signed-out">
      <h1 className="sr-only">Wall display</h1>
      <Wordmark large />
      <Notice title="This display is not signed in" tone="warn">
        <p>{error ?? reason}</p>
        <p>An administrator can create a link under Settings → Wall displays.</p>
        <Link className="btn" to="/">
          Sign in with an account
        </Link>
      </Notice>
    </main>
  )
}

/** Escape returns a signed-in user to the dashboard. A wall display's session has no other page. */
function useExitOnEscape(): void {
  const isWallSession = useSessionStore((session) => session.wall)
  useEffect(() => {
    if (isWallSession) {
      return
    }
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key === 'Escape') {
        navigate('/')
      }
    }
    document.addEventListener('keydown', onKeyDown)
    return () => document.removeEventListener('keydown', onKeyDown)
  }, [isWallSession])
}

/** The display is unattended, so it loads a new version without asking. */
function useAutomaticUpdate(): void {
  const updateAvailable = useVersionStore((version) => version.updateAvailable)
  useEffect(() => {
    if (updateAvailable) {
      reloadForNewVersion()
    }
  }, [updateAvailable])
}

function Display() {
  useEffect(() => holdWakeLock(), [])
  useExitOnEscape()
  useAutomaticUpdate()
  const clusters = useClusterStatuses('')
  const slides = useSlides(clusters)
  const slideNumber = useClockStore(({ now }) => Math.floor(now / SLIDE_DURATION_MS))
  const slide = slides[slideNumber % Math.max(1, slides.length)]
  const current = clusters.find(({ key }) => key === slide?.cluster) ?? clusters[0]
  const globeClusters = useMemo(() => (current ? [current] : []), [current])
  return (
    <main className="wall">
      <h1 className="sr-only">Wall display</h1>
      <div>
        <header className="wall-header">
          <Wordmark />
          <ul className="wall-clusters">
            {clusters.map((cluster) => (
              <ClusterItem key={cluster.key} cluster={cluster} isCurrent={cluster === current} />
            ))}
          </ul>
          <Clock />
          <SignOutDisplayButton />
        </header>
        <UnusedLinkNotice />
        <BreakGlassBanner />
      </div>
      <Summary cluster={current} />
      <div className="wall-body">
        <div className="wall-globe">{current && <GlobeView clusters={globeClusters} />}</div>
        {slide && <SlideView key={slide.id} slide={slide} />}
      </div>
      <ol className="wall-progress" aria-hidden="true">
        {slides.map(({ id }) => (
          <li key={id} data-current={id === slide?.id} />
        ))}
      </ol>
    </main>
  )
}

function Summary({ cluster }: { readonly cluster: ClusterStatus | undefined }) {
  const listLoaded = useClusterListStore(({ list }) => list !== null)
  const level = cluster ? getHeadline(cluster).level : 'unknown'
  const fallback = listLoaded ? 'No cluster is monitored.' : 'Connecting…'
  return (
    <p className="wall-summary" role="status" data-level={level}>
      <StatusIcon {...statusAppearance(level)} label={level} />
      <span>{cluster ? <SummaryText cluster={cluster} /> : fallback}</span>
    </p>
  )
}

function SummaryText({ cluster: { key, health } }: { readonly cluster: ClusterStatus }) {
  const problems = useProblems(key).data
  const worst = problems?.items[0]
  if (!problems || !worst || health.level === 'unknown' || health.level === 'good') {
    return health.summary
  }
  return `${formatProblemCount(problems.count)} · ${worst.title}`
}

/** Keeps a cluster's state visible while another cluster's slides are shown. */
function ClusterItem({
  cluster,
  isCurrent,
}: {
  readonly cluster: ClusterStatus
  readonly isCurrent: boolean
}) {
  const { level } = getHeadline(cluster)
  return (
    <li aria-current={isCurrent ? 'true' : undefined}>
      <StatusIcon {...statusAppearance(level)} label={level} />
      <span>{cluster.name}</span>
      {cluster.live !== 'live' && <b>{liveStatusAppearance[cluster.live].word}</b>}
    </li>
  )
}
