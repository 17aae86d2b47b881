import { useState } from 'react'
import { Select } from '../../components/forms/Select.tsx'
import { Page } from '../../components/layout/Page.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { PowerOverview } from '../../contract/rest.gen.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { UpsHistoryPanels, UpsPanel } from '../ups/UpsPanel.tsx'
import { usePowerOverview, usePowerReadiness } from './api.ts'
import { PowerPlanPanel } from './PowerPlanPanel.tsx'
import { SequencesPanel } from './SequencesPanel.tsx'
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
      <UpsPanel cluster={scope} />
      {cluster && <ClusterPower key={cluster.key} cluster={cluster} />}
      <UpsHistoryPanels cluster={scope} />
    </Page>
  )
}

function ClusterPower({ cluster }: { readonly cluster: Cluster }) {
  const query = usePowerOverview(cluster.key)
  return (
    <QueryBoundary query={query} subject="the power plan">
      {(overview) => <ClusterPanels cluster={cluster} overview={overview} />}
    </QueryBoundary>
  )
}

function ClusterPanels({
  cluster,
  overview,
}: {
  readonly cluster: Cluster
  readonly overview: PowerOverview
}) {
  const { key, header } = cluster
  const isReachable = header.observedAt !== null && header.blindSince === null
  const isChanging = overview.sequences.some(({ isRunning }) => isRunning)
  const showsSetup = useHasRole('operator') && isReachable && !isChanging
  const query = usePowerReadiness(key, overview.plan?.createdAt, showsSetup)
  const readiness = showsSetup ? query.data : undefined

  return (
    <>
      <SequencesPanel cluster={cluster} sequences={overview.sequences} readiness={readiness} />
      <PowerPlanPanel cluster={cluster} plan={overview.plan} readiness={readiness} />
      {showsSetup && (
        <QueryBoundary query={query} subject="the shutdown order">
          {(data) => (
            <>
              <ShutdownOrderPanel cluster={key} readiness={data} />
              <WakePanel advice={data.wake} />
            </>
          )}
        </QueryBoundary>
      )}
    </>
  )
}
