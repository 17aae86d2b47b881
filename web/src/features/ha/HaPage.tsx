import { useState } from 'react'
import { Select } from '../../components/forms/Select.tsx'
import { Page } from '../../components/layout/Page.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { useHasWholeClusters } from '../auth/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { AvailabilityNotices } from '../clusters/resources/AvailabilityNotices.tsx'
import { supportsHa } from '../clusters/supportsHa.ts'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { useHaOverview } from './api.ts'
import { HaGuestsPanel } from './HaGuestsPanel.tsx'
import { NodeLossPanel } from './NodeLossPanel.tsx'
import { ReplicationPanel } from './ReplicationPanel.tsx'

const TITLE = 'HA and replication'

export default function HaPage({ cluster: scope }: PageProps) {
  const allClusters = useScopedClusters(scope)
  const [selected, setSelected] = useState('')
  const clusters = allClusters.filter(supportsHa)
  const cluster = clusters.find(({ key }) => key === selected) ?? clusters[0]
  if (!useHasWholeClusters()) {
    return (
      <Page title={TITLE}>
        <EmptyState title="Not available with your scope">Each guest’s page shows its own state.</EmptyState>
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
      <AvailabilityNotices clusters={allClusters} subject="nodes" />
      {cluster && <ClusterPanels key={cluster.key} cluster={cluster} />}
      {!cluster && allClusters.some(({ nodes }) => nodes.size > 0) && (
        <EmptyState title="HA and replication need at least two nodes" />
      )}
    </Page>
  )
}

function ClusterPanels({ cluster: { key, nodes } }: { readonly cluster: Cluster }) {
  const query = useHaOverview(key)
  return (
    <>
      <QueryBoundary query={query} subject="the HA and replication state">
        {(overview) => (
          <>
            <HaGuestsPanel cluster={key} overview={overview} />
            {nodes.size > 1 && <ReplicationPanel cluster={key} overview={overview} />}
          </>
        )}
      </QueryBoundary>
      <NodeLossPanel cluster={key} nodes={[...nodes.keys()]} />
    </>
  )
}
