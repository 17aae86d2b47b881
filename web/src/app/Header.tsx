import { useDeferredValue, useEffect, useMemo, useRef } from 'react'
import { onResize } from '../lib/canvas.ts'
import { buildPath as toPath } from '../lib/urlPath.ts'
import { KillSwitch } from '../features/approvals/KillSwitch.tsx'
import { useCluster, useClusterKey, useClusterStore } from '../features/clusters/store.ts'
import { summarizeHealth, useServerHealth } from '../features/clusters/healthStore.ts'
import { useLiveStatus } from '../features/clusters/liveStatus.ts'
import { setOverlay } from './overlayStore.ts'
import { StatusIcon } from '../components/StatusIcon.tsx'
import { statusAppearance } from '../components/statusAppearance.ts'
import { Wordmark } from '../components/Wordmark.tsx'
import { Clock } from '../components/Clock.tsx'
import { liveStatusAppearance } from '../features/clusters/liveStatusAppearance.ts'
import { PollingStats } from '../features/clusters/PollingStats.tsx'
import { SpendingChip } from '../features/spending/SpendingChip.tsx'
import { UserMenu } from './UserMenu.tsx'

export function Header() {
  const key = useClusterKey()
  return (
    <header className="header">
      <h1 className="brand">
        <a href={key === null ? '/' : toPath('c', key)} aria-label="Jarvis, to the overview">
          <Wordmark />
        </a>
      </h1>
      <ClusterSwitch />
      <div className="grow" />
      <Quorum />
      <LiveState />
      <PollingStats />
      <SpendingChip />
      <KillSwitch />
      <PaletteButton />
      <Clock />
      <UserMenu />
    </header>
  )
}

const PaletteButton = () => (
  <button type="button" className="seek" aria-label="Command palette, Ctrl K" onClick={() => setOverlay('palette')}>
    <svg
      className="seek-mark"
      viewBox="0 0 16 16"
      aria-hidden="true"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.6"
    >
      <circle cx="6.8" cy="6.8" r="4.6" />
      <path d="M10.3 10.3l4 4" strokeLinecap="round" />
    </svg>
    <span>Ctrl K</span>
  </button>
)

function ClusterSwitch() {
  const current = useClusterKey()
  const keys = useClusterStore((state) => Object.keys(state.clusters).sort().join('\n'))
  const list = keys.split('\n')
  const name = useCluster((cluster) => cluster.header.name)
  if (list.length < 2) {
    return name ? <span className="cluster-name cut">{name}</span> : null
  }
  return (
    <nav className="switch" aria-label="Clusters">
      {list.map((key) => (
        <ClusterLink key={key} cluster={key} current={key === current} />
      ))}
    </nav>
  )
}

function ClusterLink({ cluster, current }: { cluster: string; current: boolean }) {
  const name = useClusterStore((state) => state.clusters[cluster]?.header.name ?? cluster)
  const link = useRef<HTMLAnchorElement>(null)
  // Where not all fit in, the one on screen must.
  useEffect(() => {
    const row = link.current?.parentElement
    if (!current || !row) {
      return
    }
    return onResize(row, () => link.current?.scrollIntoView({ block: 'nearest', inline: 'center' }))
  }, [current])
  return (
    <a ref={link} href={toPath('c', cluster)} aria-current={current ? 'page' : undefined}>
      <ClusterMark cluster={cluster} />
      {name}
    </a>
  )
}

/** How it is where that is seen, and whether it is seen where it is well or not known. */
function ClusterMark({ cluster }: { cluster: string }) {
  const whole = useDeferredValue(useClusterStore(({ clusters: all }) => all[cluster] ?? null))
  const live = useLiveStatus(cluster)
  const server = useServerHealth(cluster)
  const { level } = useMemo(() => summarizeHealth(whole, live, server), [whole, live, server])
  const { shape, tone, word } = liveStatusAppearance[live]
  return live === 'live' && (level === 'critical' || level === 'warning') ? (
    <StatusIcon {...statusAppearance(level)} label={level} />
  ) : (
    <StatusIcon shape={shape} tone={tone} label={word} />
  )
}

function Quorum() {
  const quorate = useCluster((cluster) => cluster.header.quorate)
  const observed = useCluster((cluster) => cluster.header.observedAt)
  if (observed === null) {
    return null
  }
  if (quorate === null) {
    return (
      <span className="chip chip-unknown">
        <StatusIcon shape="question" tone="warn" label="Quorum unknown" />
        <span aria-hidden="true">Quorum unknown</span>
      </span>
    )
  }
  const words = quorate ? 'Quorum' : 'No quorum'
  return (
    <span className="chip chip-quorum" data-tone={quorate ? 'calm' : 'bad'}>
      <StatusIcon shape={quorate ? 'disc' : 'cross'} tone={quorate ? 'good' : 'bad'} label={words} />
      <span aria-hidden="true">{words}</span>
    </span>
  )
}

function LiveState() {
  const live = useLiveStatus()
  const { shape, tone, word } = liveStatusAppearance[live]
  return (
    <span className="chip chip-live" data-tone={tone} data-testid="live">
      <StatusIcon shape={shape} tone={tone} />
      {word}
    </span>
  )
}
