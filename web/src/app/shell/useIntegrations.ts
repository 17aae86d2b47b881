import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import { useIsScopedUser } from '../../features/auth/store.ts'
import { getCameras } from '../../features/cameras/api.ts'
import { useClusterListStore } from '../../features/clusters/clusterListStore.ts'
import { getHome } from '../../features/home/api.ts'
import { usePathname } from '../../lib/routing/navigation.ts'

const STALE_TIME_MS = 5 * 60_000
const QUERY_NAME = 'integrations'

async function isHomeConfigured(): Promise<boolean> {
  const { link, people } = await getHome()
  return link.state !== 'none' || people.length > 0
}

const areCamerasConfigured = async (): Promise<boolean> => (await getCameras()).setUp

/** Which optional integrations are configured. Checked again after a setting is saved or the clusters change. */
export function useIntegrations(): { readonly home: boolean; readonly cameras: boolean } {
  const client = useQueryClient()
  const enabled = !useIsScopedUser()
  const home = useQuery({
    queryKey: [QUERY_NAME, '', 'home'],
    queryFn: isHomeConfigured,
    staleTime: STALE_TIME_MS,
    enabled,
  })
  const cameras = useQuery({
    queryKey: [QUERY_NAME, '', 'cameras'],
    queryFn: areCamerasConfigured,
    staleTime: STALE_TIME_MS,
    enabled,
  })
  useEffect(() => {
    const refresh = () => void client.invalidateQueries({ queryKey: [QUERY_NAME] })
    const unsubscribeFromMutations = client.getMutationCache().subscribe((event) => {
      const succeeded = event.type === 'updated' && event.action.type === 'success'
      if (succeeded && usePathname.getState().path.startsWith('/settings')) {
        refresh()
      }
    })
    const unsubscribeFromClusters = useClusterListStore.subscribe(({ list }, previous) => {
      if (list && previous.list && list.length !== previous.list.length) {
        refresh()
      }
    })
    return () => {
      unsubscribeFromMutations()
      unsubscribeFromClusters()
    }
  }, [client])
  return { home: home.data === true, cameras: cameras.data === true }
}
