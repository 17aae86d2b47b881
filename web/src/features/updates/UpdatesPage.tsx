import { Page } from '../../components/Page.tsx'
import type { PageProps } from '../../lib/pageProps.ts'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { AvailabilityNotices } from '../nodes/AvailabilityNotices.tsx'
import { NodeLayout } from '../nodes/NodeLayout.tsx'
import { compareByName } from '../nodes/resourceStatus.ts'
import { NodeUpdatesPanel } from './NodeUpdatesPanel.tsx'

export default function UpdatesPage({ cluster, params }: PageProps) {
  if (params.node === undefined) {
    return <AllUpdates cluster={cluster} />
  }
  return (
    <NodeLayout cluster={cluster} name={params.node} tab="updates">
      {(node) => <NodeUpdatesPanel cluster={cluster} node={node} title="Updates" expanded />}
    </NodeLayout>
  )
}

function AllUpdates({ cluster }: { readonly cluster: string }) {
  const clusters = useScopedClusters(cluster)
  return (
    <Page title="Updates">
      <AvailabilityNotices clusters={clusters} subject="nodes" />
      {clusters.flatMap(({ key, header, nodes }) =>
        [...nodes.values()]
          .sort(compareByName)
          .map((node) => (
            <NodeUpdatesPanel
              key={`${key}/${node.name}`}
              cluster={key}
              node={node}
              title={clusters.length > 1 ? `${node.name} (${header.name})` : node.name}
            />
          )),
      )}
    </Page>
  )
}
