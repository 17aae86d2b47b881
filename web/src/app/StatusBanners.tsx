import { lazy, Suspense } from 'react'
import { formatTime, formatDuration, formatTimestamp, secondsSince } from '../lib/format.ts'
import { BreakGlassBanner } from '../features/approvals/BreakGlassBanner.tsx'
import { useClockStore } from '../lib/clockStore.ts'
import { useCluster, useClusterKey, useLastUpdateStore } from '../features/clusters/store.ts'
import { useGateStore } from '../features/approvals/store.ts'
import { useConnectionStore } from '../lib/connectionStore.ts'
import { type LiveStatus, useLiveStatus } from '../features/clusters/liveStatus.ts'
import { useHasRole, useSessionStore } from '../features/auth/store.ts'
import { useVersionStore } from '../lib/versionStore.ts'
import { ErrorBoundary } from '../components/ErrorBoundary.tsx'
import { CommandSnippet } from '../components/CommandSnippet.tsx'
import { StatusIcon } from '../components/StatusIcon.tsx'
import { Popover } from '../components/Popover.tsx'
import { ExpandableError } from './ExpandableError.tsx'

const ConfigurationWarnings = lazy(() => import('../features/clusters/ConfigurationWarnings.tsx'))

/** Says loudly when what is on screen may not be the truth. */
export function StatusBanners() {
  const live = useLiveStatus()
  const isAdmin = useHasRole('admin')
  return (
    <section className="banners" aria-label="What to know about this view">
      <div role="status" aria-live="polite">
        <Words live={live} />
        <Emergency />
        <Killed />
        <BreakGlassBanner />
        <Refusal />
        <Newer />
      </div>
      <Rights />
      {isAdmin && (
        <ErrorBoundary name="Configuration warnings" fallback={null}>
          <Suspense fallback={null}>
            <ConfigurationWarnings />
          </Suspense>
        </ErrorBoundary>
      )}
    </section>
  )
}

function Words({ live }: { live: LiveStatus }) {
  if (live === 'reconnecting') {
    return <Reconnecting />
  }
  if (live === 'blind') {
    return <Blind />
  }
  if (live === 'stale') {
    return <Stale />
  }
  if (live === 'paused') {
    return <Paused />
  }
  return null
}

const Paused = () => (
  <p className="banner banner-words" data-tone="calm">
    <StatusIcon shape="bars" tone="info" />
    <strong>Paused.</strong> Nothing is asked of this cluster; what stands here is what was last seen.
  </p>
)

function Emergency() {
  const emergency = useSessionStore((session) => session.emergency)
  if (!emergency) {
    return null
  }
  return (
    <p className="banner banner-words" data-tone="bad">
      <StatusIcon shape="triangle" tone="bad" />
      <strong>No memory.</strong> The database cannot be used, so nothing that happens is remembered.
    </p>
  )
}

function Killed() {
  const kill = useGateStore((gate) => gate.killSwitch)
  if (!kill?.active) {
    return null
  }
  return (
    <p className="banner banner-words" data-tone="bad">
      <StatusIcon shape="cross" tone="bad" />
      <strong>The kill switch is on.</strong> Nothing may be changed
      {kill.by && `; ${kill.by} turned it on`}
      {kill.at && ` ${formatTimestamp(kill.at)}`}.
    </p>
  )
}

function Newer() {
  const { updateAvailable: newer, chunkLoadFailed: partMissing } = useVersionStore()
  if (!newer && !partMissing) {
    return null
  }
  return (
    <div className="banner" data-tone="calm">
      <StatusIcon shape="ring" tone="info" />
      <p>
        {newer ? (
          <>
            <strong>Jarvis was updated.</strong> This page is of the version before.
          </>
        ) : (
          'A part of this page could not be loaded.'
        )}
      </p>
      <button type="button" className="btn" onClick={() => location.reload()}>
        Reload
      </button>
    </div>
  )
}

function Refusal() {
  const refusal = useConnectionStore((link) => link.error)
  if (!refusal) {
    return null
  }
  return (
    <p className="banner banner-words" data-tone="warn">
      <StatusIcon shape="triangle" tone="warn" />
      {refusal}
    </p>
  )
}

function Reconnecting() {
  const attempt = useConnectionStore((link) => link.attempt)
  const lostAt = useConnectionStore((link) => link.lostAt)
  return (
    <p className="banner banner-words" data-tone="warn">
      <StatusIcon shape="spin" tone="warn" />
      <strong>Reconnecting to Jarvis.</strong>
      {lostAt !== null && ` Lost at ${formatTime(lostAt)}, attempt ${attempt}.`} What you see is the last known
      state.
    </p>
  )
}

function Blind() {
  const header = useCluster((cluster) => cluster.header)
  const now = useClockStore((state) => Math.floor(state.now / 10_000) * 10_000)
  if (!header?.blindSince) {
    return null
  }
  return (
    <div className="banner banner-words" data-tone="bad">
      <StatusIcon shape="cross" tone="bad" />
      <strong>
        Blind since {formatTime(header.blindSince)} ({formatDuration(secondsSince(header.blindSince, now))}).
      </strong>{' '}
      {header.observedAt === null
        ? 'Proxmox cannot be read, and nothing is known of it yet.'
        : 'Proxmox cannot be read. What you see is the last known state.'}
      {header.trouble && <ExpandableError text={header.trouble} />}
    </div>
  )
}

function Stale() {
  const key = useClusterKey() ?? ''
  const receivedAt = useLastUpdateStore((state) => state.receivedAt[key] ?? null)
  return (
    <p className="banner banner-words" data-tone="warn">
      <StatusIcon shape="triangle" tone="warn" />
      <strong>Stale.</strong>
      {receivedAt !== null && ` Nothing has arrived since ${formatTime(receivedAt)}.`} What you see is the last
      known state.
    </p>
  )
}

function Rights() {
  const access = useCluster((cluster) => cluster.header.access)
  if (!access || access.missing.length === 0) {
    return null
  }
  const hidden = [
    !access.canSeeNodes && 'nodes',
    !access.canSeeGuests && 'guests',
    !access.canSeeStorage && 'storage',
  ].filter(Boolean)
  return (
    <div className="banner" data-tone="warn">
      <StatusIcon shape="triangle" tone="warn" />
      <p>
        <strong>{hidden.length > 0 ? `Cannot see ${hidden.join(', ')}.` : 'The token lacks rights.'}</strong>{' '}
        Missing: {access.missing.join(', ')}.
      </p>
      {access.cure.length > 0 && (
        <Popover label="How to grant the missing rights" face="How to grant them" className="btn">
          <CommandSnippet lines={access.cure} />
        </Popover>
      )}
    </div>
  )
}
