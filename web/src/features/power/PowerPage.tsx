import { useState } from 'react'
import { Select } from '../../components/forms/Select.tsx'
import { Page } from '../../components/layout/Page.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { UpsHistoryPanels, UpsPanel } from '../ups/UpsPanel.tsx'
import { usePowerOverview, usePowerReadiness } from './api.ts'
import { PowerPlanPanel } from './PowerPlanPanel.tsx'
import { getShutdownPercent } from './planTimeline.ts'
import { PastSequencesPanel, SequencesPanel } from './SequencesPanel.tsx'
import { ShutdownOrderPanel } from './ShutdownOrderPanel.tsx'
import { WakePanel } from './WakePanel.tsx'

const TITLE = 'Power'

export default function PowerPage({ cluster: scope }: PageProps) {
  const clusters = useScopedClusters(scope)
  const [selected, setSelected] = useState('')
  const cluster = clusters.find(({ key }) => key === selected) ?? clusters[0]

  if (useIsScopedUser()) {
    return (
      <Page title={TITLE}>
        <EmptyState title="Not available with your scope" />
      </Page>
    )
  }
  return (
    <Page
      title={TITLE}
      actions={
        cluster &&
        clusters.length > 1 && (
          <Select
            hideLabel
            label="Cluster to show"
            value={cluster.key}
            options={clusters.map(({ key, header }) => ({ value: key, label: header.name }))}
            onChange={setSelected}
          />
        )
      }
    >
      {cluster ? (
        <ClusterPower key={cluster.key} scope={scope} cluster={cluster} />
      ) : (
        <UpsPanel cluster={scope} />
      )}
      <UpsHistoryPanels cluster={scope} />
    </Page>
  )
}

function ClusterPower({ scope, cluster }: { readonly scope: string; readonly cluster: Cluster }) {
  const { key, header } = cluster
  const overviewQuery = usePowerOverview(key)
  const overview = overviewQuery.data
  const sequences = overview?.sequences ?? []
  const isReachable = header.observedAt !== null && header.unreachableSince === null
  // Just after a shutdown, the cluster still counts as reachable.
  const isIdle =
    overview !== undefined &&
    !sequences.some(({ isRunning, state, node }) => isRunning || (state === 'off' && node === null))
  const showsSetup = useHasRole('operator') && isReachable && isIdle
  const readinessQuery = usePowerReadiness(key, overview?.plan?.createdAt, showsSetup)
  const readiness = showsSetup ? readinessQuery.data : undefined

  return (
    <>
      {overview && <SequencesPanel cluster={cluster} sequences={sequences} />}
      <div className="panel-grid">
        <UpsPanel cluster={scope} getShutdownPercent={(ups) => getShutdownPercent(overview?.plan, ups)} />
        <QueryBoundary query={overviewQuery} subject="the power plan">
          {({ plan }) => <PowerPlanPanel cluster={cluster} plan={plan} readiness={readiness} />}
        </QueryBoundary>
      </div>
      {showsSetup && (
        <QueryBoundary query={readinessQuery} subject="the shutdown order">
          {(data) => (
            <>
              <ShutdownOrderPanel cluster={key} name={header.name} readiness={data} />
              <WakePanel advice={data.wake} />
            </>
          )}
        </QueryBoundary>
      )}
      <PastSequencesPanel cluster={cluster} sequences={sequences} />
    </>
  )
}
