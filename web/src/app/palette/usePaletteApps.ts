import { useQuery } from '@tanstack/react-query'
import type { AppItem } from '../../contract/rest.gen.ts'
import { APPS_KEY, getApps } from '../../features/apps/api.ts'
import { useDiscoveredClusters } from '../../features/apps/useDiscoveredClusters.ts'

const NO_APPS: readonly AppItem[] = []

/** The apps of all clusters, or null while discovery is off. They are read once, when the palette opens. */
export function usePaletteApps(): readonly AppItem[] | null {
  const enabled = useDiscoveredClusters('').length > 0
  const { data } = useQuery({ queryKey: [APPS_KEY, '', null], queryFn: () => getApps('', null), enabled })
  return enabled ? (data?.items ?? NO_APPS) : null
}
