import type { ComponentType } from 'react'
import { EmptyState } from '../../components/EmptyState.tsx'
import type { NodeView } from '../../contract/hubs.gen.ts'
import type { PageProps } from '../../lib/pageProps.ts'
import { CreateButtons } from '../actions/CreateButtons.tsx'
import { NodeChangesTab } from '../changes/ChangesTabs.tsx'
import { GuestTable } from '../guests/GuestTable.tsx'
import { NodeUpdatesPanel } from '../updates/NodeUpdatesPanel.tsx'
import { NodeLayout } from './NodeLayout.tsx'
import { type NodeTab, nodeTabs } from './nodeTabs.ts'
import { getResourceStatus } from './resourceStatus.ts'
import { CephTab } from './tabs/CephTab.tsx'
import { DisksTab } from './tabs/DisksTab.tsx'
import { NetworkTab } from './tabs/NetworkTab.tsx'
import { ServicesTab } from './tabs/ServicesTab.tsx'
import { ShellTab } from './tabs/ShellTab.tsx'
import { SummaryTab } from './tabs/SummaryTab.tsx'
import type { NodeTabProps } from './tabs/tabProps.ts'
import { ZfsTab } from './tabs/ZfsTab.tsx'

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
  return <NodeUpdatesPanel cluster={cluster} node={node} title="Updates" expanded />
}

/** The Files tab has its own route. */
const tabComponents: Readonly<Partial<Record<NodeTab, ComponentType<NodeTabProps>>>> = {
  summary: SummaryTab,
  guests: GuestsTab,
  disks: DisksTab,
  zfs: ZfsTab,
  ceph: CephTab,
  network: NetworkTab,
  services: ServicesTab,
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
