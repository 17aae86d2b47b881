import { nodePath } from '../../lib/routing/paths.ts'

export const nodeTabs = [
  { id: 'summary', title: 'Summary' },
  { id: 'guests', title: 'Guests' },
  { id: 'disks', title: 'Disks' },
  { id: 'sensors', title: 'Sensors' },
  { id: 'zfs', title: 'ZFS' },
  { id: 'ceph', title: 'Ceph' },
  { id: 'network', title: 'Network' },
  { id: 'services', title: 'Services' },
  { id: 'logs', title: 'Logs' },
  { id: 'updates', title: 'Updates' },
  { id: 'changes', title: 'Changes' },
  { id: 'shell', title: 'Shell' },
  { id: 'files', title: 'Files' },
] as const

export type NodeTab = (typeof nodeTabs)[number]['id']

export const nodeTabPath = (cluster: string, node: string, tab: NodeTab): string =>
  tab === 'summary' ? nodePath(cluster, node) : `${nodePath(cluster, node)}/${tab}`
