import { useQueries, useQueryClient } from '@tanstack/react-query'
import { limitConcurrency } from '../../../lib/async/limitConcurrency.ts'
import { callReadOnlyTool } from '../../actions/readApi.ts'
import { useOnToolRunFinished } from '../../actions/runs/useOnToolRunFinished.ts'
import { useNodesWithoutSsh } from '../../actions/ssh/availability.ts'
import type { ToolRun } from '../../actions/store.ts'
import { useHasRole, useIsScopedUser } from '../../auth/store.ts'
import type { Cluster } from '../../clusters/clusterState.ts'

const STALE_TIME_MS = 10 * 60_000

const inTurn = limitConcurrency(2)

const listContainerNodes = ({ guests }: Cluster) =>
  new Set(
    [...guests.values()]
      .filter(({ type, status }) => type === 'container' && status === 'running')
      .map(({ node }) => node),
  )

const changesContainers = ({ tool, args }: ToolRun, { key }: Cluster) =>
  args.cluster === key && tool === 'safe_update_guest'

/**
 * Has the server check the running containers of each node with SSH. That runs a command in each, so only an update or
 * a later visit repeats it.
 */
export function useContainerChecks(clusters: readonly Cluster[], onlyNode?: string) {
  const client = useQueryClient()
  const isOperator = useHasRole('operator')
  const isScoped = useIsScopedUser()
  const withoutSsh = useNodesWithoutSsh()
  const canCheck = (key: string, node: string) =>
    isOperator &&
    !isScoped &&
    (onlyNode ?? node) === node &&
    withoutSsh?.every((entry) => entry.cluster !== key || entry.node !== node)
  const targets = clusters.flatMap((cluster) =>
    [...listContainerNodes(cluster)]
      .filter((node) => canCheck(cluster.key, node))
      .map((node) => ({ cluster, node })),
  )
  const results = useQueries({
    queries: targets.map(({ cluster: { key }, node }) => ({
      queryKey: ['containerUpdates', key, node],
      queryFn: async ({ signal }: { readonly signal: AbortSignal }) => {
        await inTurn(() => callReadOnlyTool('get_container_updates', { cluster: key, node }), signal)
        await client.invalidateQueries({ queryKey: ['pendingGuestUpdates', key] })
        return true
      },
      staleTime: STALE_TIME_MS,
      refetchOnWindowFocus: false,
      meta: { keepAfterAction: true },
    })),
  })
  useOnToolRunFinished((runs) => {
    for (const { cluster, node } of targets) {
      if (runs.some((run) => changesContainers(run, cluster))) {
        void client.invalidateQueries({ queryKey: ['containerUpdates', cluster.key, node] })
      }
    }
  })
  return targets.map(({ cluster, node }, index) => ({
    cluster: cluster.key,
    node,
    error: results[index]?.error,
    isFetching: results[index]?.isFetching,
  }))
}
