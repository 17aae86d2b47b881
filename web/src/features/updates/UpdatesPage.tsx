import { Page } from '../../components/Page.tsx'
import type { PageProps } from '../../lib/pageProps.ts'
import { SshSetupBanner } from '../actions/ssh/SshRequired.tsx'
import { AvailabilityNotices } from '../clusters/resources/AvailabilityNotices.tsx'
import { compareByName, getResourceStatus } from '../clusters/resources/resourceStatus.ts'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { NodeLayout } from '../nodes/NodeLayout.tsx'
import { DeferredUpdatesPanel } from './DeferredUpdatesPanel.tsx'
import { NodeUpdatesPanel } from './NodeUpdatesPanel.tsx'

/** About one window of panels. */
const EAGER_PANELS = 6
const SSH_REASON = 'Jarvis needs it to install updates and to check containers.'

export default function UpdatesPage({ cluster, params }: PageProps) {
  if (params.node === undefined) {
    return <AllUpdates cluster={cluster} />
  }
  return (
    <NodeLayout cluster={cluster} name={params.node} tab="updates">
      {(node) => (
        <div className="stack">
          <SshSetupBanner cluster={cluster} node={node.name} reason={SSH_REASON} />
          <NodeUpdatesPanel cluster={cluster} node={node} title="Updates" expanded />
        </div>
      )}
    </NodeLayout>
  )
}

function AllUpdates({ cluster }: { readonly cluster: string }) {
  const clusters = useScopedClusters(cluster)
  const panels = clusters.flatMap(({ key, header, nodes }) =>
    [...nodes.values()].sort(compareByName).map((node) => ({
      cluster: key,
      node,
      title: clusters.length > 1 ? `${node.name} (${header.name})` : node.name,
    })),
  )
  return (
    <Page title="Updates">
      <AvailabilityNotices clusters={clusters} subject="nodes" />
      <SshSetupBanner cluster={cluster} reason={SSH_REASON} />
      {panels.map((panel, index) => (
        <DeferredUpdatesPanel
          key={`${panel.cluster}/${panel.node.name}`}
          title={panel.title}
          eager={index < EAGER_PANELS || getResourceStatus(panel.node) !== 'online'}
        >
          <NodeUpdatesPanel {...panel} />
        </DeferredUpdatesPanel>
      ))}
    </Page>
  )
}
