import { useQuery } from '@tanstack/react-query'
import { useRefetchOnTasks } from '../../clusters/useRefetchOnTasks.ts'

/** Loads data of one guest, and loads it again after an action or a Proxmox task of that guest. */
export function useGuestQuery<T>(
  name: string,
  cluster: string,
  vmid: number,
  load: (cluster: string, vmid: number) => Promise<T>,
) {
  const queryKey = [name, cluster, vmid]
  useRefetchOnTasks(queryKey, cluster, (task) => task.target === String(vmid))
  // Changes made while the tab was closed are not tracked, so cached data is always refreshed.
  return useQuery({ queryKey, queryFn: () => load(cluster, vmid), staleTime: 0 })
}
