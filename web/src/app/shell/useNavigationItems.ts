import type { LucideIcon } from 'lucide-react'
import { useShallow } from 'zustand/react/shallow'
import { useHasWholeClusters, useIsScopedUser } from '../../features/auth/store.ts'
import type { Cluster } from '../../features/clusters/clusterState.ts'
import { useClusterStore } from '../../features/clusters/store.ts'
import { useSupportsHa } from '../../features/clusters/supportsHa.ts'
import { useProblems } from '../../features/problems/useProblems.ts'
import { usePathname } from '../../lib/routing/navigation.ts'
import { destinations, getDestinationPath } from '../routing/destinations.ts'
import { getScopedPage, useScope } from '../routing/scope.ts'
import { type NavigationGroup, SECTIONS, type SectionId } from './navigationTree.ts'
import { useIntegrations } from './useIntegrations.ts'

export interface NavigationBadge {
  readonly count: number
  /** Set if the count is of problems. Screen readers read it after the number. */
  readonly problem?: string
  /** Shows the problems in amber, because none is critical. */
  readonly warningOnly?: boolean
}

export interface NavigationItem {
  readonly id: SectionId
  readonly title: string
  readonly icon: LucideIcon
  readonly group: NavigationGroup | undefined
  readonly href: string
  readonly current: boolean
  readonly badge: NavigationBadge | undefined
}

/** Pages that are highlighted as another section. */
const PARENT_SECTIONS = new Map([
  ['tasks', 'activity'],
  ['audit', 'activity'],
  ['tools', 'settings'],
])

function getSection(path: string): string {
  const page = getScopedPage(path) ?? path.split('/')[1] ?? ''
  return PARENT_SECTIONS.get(page) ?? page
}

function countResources(clusters: readonly Cluster[]) {
  const counts = { guests: 0, nodes: 0, offlineNodes: 0, unavailableStorages: 0 }
  for (const { guests, nodes, storages } of clusters) {
    for (const guest of guests.values()) {
      counts.guests += Number(!guest.template)
    }
    counts.nodes += nodes.size
    counts.offlineNodes += [...nodes.values()].filter(({ status }) => status === 'offline').length
    counts.unavailableStorages += [...storages.values()].filter(
      ({ status }) => status === 'unavailable',
    ).length
  }
  return counts
}

function useBadges(scope: string): Partial<Record<SectionId, NavigationBadge>> {
  const counts = useClusterStore(
    useShallow(({ clusters }) =>
      countResources(Object.values(clusters).filter(({ key }) => scope === '' || key === scope)),
    ),
  )
  const problems = useProblems(scope).data
  return {
    guests: { count: counts.guests },
    nodes:
      counts.offlineNodes > 0 ? { count: counts.offlineNodes, problem: 'offline' } : { count: counts.nodes },
    storage: { count: counts.unavailableStorages, problem: 'unavailable' },
    problems: {
      count: problems?.count ?? 0,
      problem: 'open',
      warningOnly: problems?.items[0]?.level !== 'critical',
    },
  }
}

export function useNavigationItems(): readonly NavigationItem[] {
  const scope = useScope()
  const section = usePathname(({ path }) => getSection(path))
  const supportsHa = useSupportsHa(scope)
  const hasWholeClusters = useHasWholeClusters()
  const configured: Partial<Record<SectionId, boolean>> = {
    ...useIntegrations(),
    capacity: hasWholeClusters,
    ha: supportsHa && hasWholeClusters,
    power: !useIsScopedUser(),
  }
  const badges = useBadges(scope)
  return SECTIONS.filter(([id]) => configured[id] !== false || id === section).map(([id, icon, group]) => ({
    id,
    title: destinations[id].title,
    icon,
    group,
    href: getDestinationPath(destinations[id], scope),
    current: id === section,
    badge: badges[id],
  }))
}
