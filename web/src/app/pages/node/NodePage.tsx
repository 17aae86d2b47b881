import type { ComponentType } from 'react'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import type { NodeView } from '../../../contract/hubs.gen.ts'
import { CreateButtons } from '../../../features/actions/buttons/CreateButtons.tsx'
import { getResourceStatus } from '../../../features/clusters/resources/resourceStatus.ts'
import { GuestTable } from '../../../features/guests/GuestTable.tsx'
import { LogsTab } from '../../../features/nodes/logs/LogsTab.tsx'
import { NodeLayout } from '../../../features/nodes/NodeLayout.tsx'
import { type NodeTab, nodeTabs } from '../../../features/nodes/nodeTabs.ts'
import { SensorsTab } from '../../../features/nodes/sensors/SensorsTab.tsx'
import { CephTab } from '../../../features/nodes/tabs/CephTab.tsx'
import { DisksTab } from '../../../features/nodes/tabs/DisksTab.tsx'
import { NetworkTab } from '../../../features/nodes/tabs/NetworkTab.tsx'
import { ServicesTab } from '../../../features/nodes/tabs/ServicesTab.tsx'
import { ShellTab } from '../../../features/nodes/tabs/ShellTab.tsx'
import { SummaryTab } from '../../../features/nodes/tabs/SummaryTab.tsx'
import type { NodeTabProps } from '../../../features/nodes/tabs/tabProps.ts'
import { ZfsTab } from '../../../features/nodes/tabs/ZfsTab.tsx'
import { NodeUpdatesPanel } from '../../../features/updates/NodeUpdatesPanel.tsx'
import { SshNotice } from '../../../features/updates/SshNotice.tsx'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import { NodeChangesTab } from '../ChangesTabs.tsx'

function GuestsTab({ cluster, node }: NodeTabProps) {
  return (
    <>
      {getResourceStatus(node) === 'online' && (
        <div className="inline">
          <CreateButtons cluster={cluster} node={node.name} />
        </div>
      )}
      <GuestTable cluster={cluster} node={node.name} />
    </>
  )
}

function UpdatesTab({ cluster, node }: NodeTabProps) {
  return (
    <>
      <SshNotice cluster={cluster} node={node.name} />
      <NodeUpdatesPanel cluster={cluster} node={node} />
    </>
  )
}

/** The Files tab has its own route. */
const tabComponents: Readonly<Partial<Record<NodeTab, ComponentType<NodeTabProps>>>> = {
  summary: SummaryTab,
  guests: GuestsTab,
  disks: DisksTab,
  sensors: SensorsTab,
  zfs: ZfsTab,
  ceph: CephTab,
  network: NetworkTab,
  services: ServicesTab,
  logs: LogsTab,
  updates: UpdatesTab,
  changes: NodeChangesTab,
  shell: ShellTab,
}

export default function NodePage({ cluster, params }: PageProps) {
  const tab = nodeTabs.find(({ id }) => id === (params.tab ?? 'summary'))?.id ?? null
  const Tab = tab && tabComponents[tab]
  const renderTab = (node: NodeView) =>
    Tab ? (
      <Tab key={`${cluster}/${node.name}`} cluster={cluster} node={node} />
    ) : (
      <EmptyState title="Tab not found" />
    )
  return (
    <NodeLayout cluster={cluster} name={params.node ?? ''} tab={tab}>
      {renderTab}
    </NodeLayout>
  )
}
