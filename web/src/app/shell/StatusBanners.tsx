import { lazy, Suspense } from 'react'
import { ErrorBoundary } from '../../components/status/ErrorBoundary.tsx'
import { BreakGlassBanner } from '../../features/approvals/BreakGlassBanner.tsx'
import { useHasRole, useSessionStore } from '../../features/auth/store.ts'
import { useClusterListStore } from '../../features/clusters/clusterListStore.ts'
import { useGateStore } from '../../features/safety/store.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { useVersionStore } from '../../lib/version/versionStore.ts'
import { useScope } from '../routing/scope.ts'
import { Banner } from './Banner.tsx'
import { ClusterStatusBanner, PrivilegeBanner } from './ClusterBanners.tsx'

const ConfigurationWarnings = lazy(() => import('../../features/clusters/ConfigurationWarnings.tsx'))
const RecoveryKeyBanner = lazy(() => import('./RecoveryKeyBanner.tsx'))

/** Conditions that affect every page, such as outdated data or an active kill switch. */
export function StatusBanners() {
  const scope = useScope()
  const isAdmin = useHasRole('admin')
  const list = useClusterListStore((state) => state.list) ?? []
  const clusters =
    scope === '' ? list.map(({ key, name }) => ({ key, prefix: `${name}: ` })) : [{ key: scope, prefix: '' }]
  return (
    <section aria-label="System status">
      <div role="status" aria-live="polite">
        <ConnectionBanners />
        {clusters.map(({ key, prefix }) => (
          <ClusterStatusBanner key={key} cluster={key} prefix={prefix} />
        ))}
        <DatabaseBanner />
        <KillSwitchBanner />
        <BreakGlassBanner />
        <VersionBanner />
      </div>
      {clusters.map(({ key, prefix }) => (
        <PrivilegeBanner key={key} cluster={key} prefix={prefix} />
      ))}
      {isAdmin && (
        <ErrorBoundary name="Configuration warnings" fallback={null}>
          <Suspense fallback={null}>
            <ConfigurationWarnings />
            <RecoveryKeyBanner />
          </Suspense>
        </ErrorBoundary>
      )}
    </section>
  )
}

function ConnectionBanners() {
  const { status, attempt, lostAt, error, failure } = useConnectionStore()
  return (
    <>
      {status === 'reconnecting' && (
        <Banner tone="warn" title="Reconnecting to Jarvis.">
          {lostAt !== null && `Connection lost at ${formatTimestamp(lostAt)}, attempt ${attempt}. `}Showing
          the last known state.{failure && ` ${failure}`}
        </Banner>
      )}
      {error && <Banner tone="warn" title={error} />}
    </>
  )
}

function DatabaseBanner() {
  const emergency = useSessionStore((session) => session.emergency)
  const storageError = useSessionStore((session) => session.storageError)
  if (emergency && storageError) {
    return (
      <Banner tone="bad" title="Your session could not be saved.">
        {storageError} Sign in again afterwards.
      </Banner>
    )
  }
  return (
    emergency && (
      <Banner tone="bad" title="Database unavailable.">
        Jarvis is running in emergency mode and cannot save events or settings.
      </Banner>
    )
  )
}

function KillSwitchBanner() {
  const killSwitch = useGateStore((gate) => gate.killSwitch)
  if (!killSwitch?.active) {
    return null
  }
  return (
    <Banner tone="bad" title="The kill switch is on.">
      All changes are blocked. Monitoring continues.
      {killSwitch.by && ` Turned on by ${killSwitch.by}.`}
      {killSwitch.at && ` Active since ${formatTimestamp(killSwitch.at)}.`}
    </Banner>
  )
}

function VersionBanner() {
  const { updateAvailable, chunkLoadFailed } = useVersionStore()
  if (!updateAvailable && !chunkLoadFailed) {
    return null
  }
  return (
    <Banner
      tone="info"
      title={updateAvailable ? 'Jarvis was updated.' : 'Part of the dashboard failed to load.'}
      action={
        <button type="button" className="btn btn-small" onClick={() => location.reload()}>
          Reload page
        </button>
      }
    >
      {updateAvailable && 'Reload to use the new version.'}
    </Banner>
  )
}
