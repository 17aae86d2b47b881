import { queryOptions, useQuery } from '@tanstack/react-query'
import type { SshNodeAvailability } from '../../../contract/rest.gen.ts'
import { queryClient } from '../../../lib/api/queryClient.ts'
import { api } from '../../../lib/api/request.ts'
import { setActionDialog } from '../store.ts'

const availabilityQuery = queryOptions({
  queryKey: ['sshAvailability'],
  queryFn: () => api.get('/api/ssh/availability'),
  retry: false,
  meta: { keepAfterAction: true },
})

const includesNode = (nodes: readonly SshNodeAvailability[], cluster: string, node: string) =>
  nodes.some((entry) => entry.needsSetup && entry.cluster === cluster && entry.node === node)

/** The nodes that need the SSH setup. Undefined while loading, and empty after an error: the server checks anyway. */
export function useNodesWithoutSsh(): readonly SshNodeAvailability[] | undefined {
  const { data, isError } = useQuery(availabilityQuery)
  return data?.filter(({ needsSetup }) => needsSetup) ?? (isError ? [] : undefined)
}

/** Undefined while loading. */
export function useNeedsSshSetup(cluster: string, node: string): boolean | undefined {
  const nodes = useNodesWithoutSsh()
  return nodes && includesNode(nodes, cluster, node)
}

/** Opens the setup of one cluster, or of all, over the current page. */
export const openSshSetup = (cluster?: string): void => setActionDialog({ kind: 'ssh', cluster })

/** Runs `action`, or opens the setup if the node needs it. */
export async function runWithSsh(cluster: string, node: string, action: () => void): Promise<void> {
  const nodes = await queryClient.fetchQuery(availabilityQuery).catch(() => [])
  if (includesNode(nodes, cluster, node)) {
    openSshSetup(cluster)
  } else {
    action()
  }
}
