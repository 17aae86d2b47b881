import { useQuery } from '@tanstack/react-query'
import type { GuestRecovery } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import { callReadOnlyTool } from '../actions/readApi.ts'
import { useClusterStore } from '../clusters/store.ts'

const REFRESH_INTERVAL_MS = 10_000

/** A guest's panel also predicts its failover, which takes more calls. */
const GUEST_REFRESH_INTERVAL_MS = 30_000

/** Tool results are not part of the OpenAPI document, and they can omit null properties. */
export type Recovery = Pick<GuestRecovery, 'vmid' | 'name' | 'outcome'> & Partial<GuestRecovery>

export interface NodeLossPrediction {
  readonly quorate: boolean
  readonly remainingVotes: number
  readonly requiredVotes: number
  readonly resetNodes: readonly string[]
  readonly guests: readonly Recovery[]
  readonly warnings: readonly string[]
}

export const useHaOverview = (key: string) =>
  useQuery({
    queryKey: ['ha', key],
    queryFn: () => api.get('/api/clusters/{key}/ha', { path: { key } }),
    refetchInterval: REFRESH_INTERVAL_MS,
  })

export function useGuestHa(key: string, vmid: number) {
  const guest = useClusterStore(({ clusters }) => clusters[key]?.guests.get(vmid))
  return useQuery({
    queryKey: ['ha', key, vmid, guest?.haState, guest?.node],
    queryFn: () => api.get('/api/clusters/{key}/guests/{vmid}/ha', { path: { key, vmid } }),
    refetchInterval: GUEST_REFRESH_INTERVAL_MS,
  })
}

export const useNodeLoss = (cluster: string, node: string) =>
  useQuery({
    queryKey: ['nodeLoss', cluster, node],
    queryFn: () => callReadOnlyTool<NodeLossPrediction>('predict_node_loss', { cluster, node }),
    enabled: node !== '',
    // The first run of a new replication job changes the prediction.
    refetchInterval: ({ state }) =>
      state.data?.guests.some(({ fix }) => fix === 'runReplication') ? GUEST_REFRESH_INTERVAL_MS : false,
  })
