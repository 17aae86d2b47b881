import { useState } from 'react'
import { Select } from '../../components/forms/Select.tsx'
import { Page } from '../../components/layout/Page.tsx'
import { Loading } from '../../components/status/Notice.tsx'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { useHasWholeClusters } from '../auth/store.ts'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { NodeLossPanel } from '../ha/NodeLossPanel.tsx'
import { AllocationPanel } from './AllocationPanel.tsx'
import { PlacementPanel } from './PlacementPanel.tsx'
import { RightsizingPanel } from './RightsizingPanel.tsx'

export default function CapacityPage({ cluster: scope }: PageProps) {
  const clusters = useScopedClusters(scope)
  const hasWholeClusters = useHasWholeClusters()
  const [selected, setSelected] = useState('')
  const cluster = clusters.find(({ key }) => key === selected) ?? clusters[0]
  return (
    <Page
      title="Capacity"
      breadcrumb={[{ label: 'Nodes', to: scopedPath(scope, 'nodes') }]}
      actions={
        cluster &&
        clusters.length > 1 && (
          <Select
            hideLabel
            label="Cluster to plan"
            value={cluster.key}
            options={clusters.map(({ key, header }) => ({ value: key, label: header.name }))}
            onChange={setSelected}
          />
        )
      }
    >
      {cluster ? (
        <div className="stack" key={cluster.key}>
          {hasWholeClusters && <AllocationPanel cluster={cluster.key} />}
          <PlacementPanel cluster={cluster.key} />
          {hasWholeClusters && <NodeLossPanel cluster={cluster.key} nodes={[...cluster.nodes.keys()]} />}
          {hasWholeClusters && <RightsizingPanel cluster={cluster.key} />}
        </div>
      ) : (
        <Loading subject="capacity" />
      )}
    </Page>
  )
}
