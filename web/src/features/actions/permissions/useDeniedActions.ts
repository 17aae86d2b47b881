import { type QueryClient, useQuery } from '@tanstack/react-query'
import type { DeniedAction, DeniedActions } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'
import { useHasWholeClusters } from '../../auth/store.ts'
import { useClusterStore } from '../../clusters/store.ts'

const STALE_TIME_MS = 60_000
const none: readonly DeniedAction[] = []

const nodeTools = new Set([
  'create_container',
  'create_vm',
  'create_vm_from_template',
  'download_image',
  'download_template',
  'evacuate_node',
  'reboot_node',
  'refresh_updates',
  'restore_backup',
  'shutdown_node',
  'upload_iso',
  'wake_node',
])

/** The tools that a scope with nodes, pools or tags excludes. */
const scopeDenials: readonly DeniedAction[] = [
  ...nodeTools,
  'add_device',
  'insert_iso',
  'move_disk',
  'remove_device',
  'set_container_features',
  'clone_guest',
  'maintain_node',
  'test_restore',
].map((tool) => ({
  tool,
  reason: 'Not available with your scope.',
  missing: [],
  commands: [],
}))

/** An action outside the user's scope is hidden. One for which the API token lacks a privilege is explained. */
export const isScopeDenial = (denial: DeniedAction | null | undefined): boolean =>
  scopeDenials.some((scopeDenial) => scopeDenial === denial)

/** These run over SSH and do not depend on the API token. */
const sshTools = new Set(['refresh_container_updates'])

const getDeniedActions = (key: string, target: number | string): Promise<DeniedActions> =>
  typeof target === 'number'
    ? api.get('/api/clusters/{key}/guests/{vmid}/denied-actions', { path: { key, vmid: target } })
    : api.get('/api/clusters/{key}/nodes/{node}/denied-actions', { path: { key, node: target } })

/**
 * The actions on a guest (a VMID) or a node (a name) that the cluster's API token cannot perform.
 * Empty while loading and after an error: the gate checks every call anyway.
 */
export function useDeniedActions(cluster: string, target: number | string | null): readonly DeniedAction[] {
  const collection = typeof target === 'number' ? 'guests' : 'nodes'
  const hasWholeClusters = useHasWholeClusters()
  const query = useQuery({
    queryKey: ['denied-actions', cluster, collection, target],
    queryFn: () => getDeniedActions(cluster, target ?? ''),
    enabled: cluster !== '' && target !== null,
    staleTime: STALE_TIME_MS,
    retry: false,
    meta: { keepAfterAction: true },
  })
  const denied = query.data?.actions ?? none
  return hasWholeClusters ? denied : [...scopeDenials, ...denied]
}

const isSameDenial = (a: DeniedAction, b: DeniedAction) => a.tool === b.tool && a.reason === b.reason

/** Reads the token's privileges again, and returns the denials that still hold. Throws if they cannot be read. */
export async function recheckDenials(
  queryClient: QueryClient,
  denials: readonly DeniedAction[],
): Promise<readonly DeniedAction[]> {
  const queries = queryClient
    .getQueriesData<DeniedActions>({ queryKey: ['denied-actions'] })
    .filter(([, data]) =>
      data?.actions.some((action) => denials.some((denial) => isSameDenial(action, denial))),
    )
  if (queries.length === 0) {
    return denials
  }
  const results = await Promise.all(
    queries.map(([queryKey]) => {
      const [, cluster, , target] = queryKey as readonly [string, string, string, number | string]
      return queryClient.fetchQuery({
        queryKey,
        queryFn: () => getDeniedActions(cluster, target),
        staleTime: 0,
      })
    }),
  )
  // Other guests and nodes can have gained the privilege too.
  void queryClient.invalidateQueries({ queryKey: ['denied-actions'], refetchType: 'none' })
  return results
    .flatMap(({ actions }) => actions)
    .filter(
      ({ tool }, index, all) =>
        denials.some((denial) => denial.tool === tool) &&
        all.findIndex((other) => other.tool === tool) === index,
    )
}

interface Target {
  readonly guest?: unknown
  readonly node?: unknown
}

/** Why the API token cannot run `tool` on the guest or node, or null. */
export function useDenial(cluster: string, tool: string, { guest, node }: Target): DeniedAction | null {
  const needsAnyNode = nodeTools.has(tool) && typeof node !== 'string'
  const anyNode = useClusterStore(({ clusters }) => {
    const nodes = needsAnyNode ? [...(clusters[cluster]?.nodes.values() ?? [])] : []
    return nodes.find(({ status }) => status === 'online')?.name ?? null
  })
  let target: number | string | null = null
  if (nodeTools.has(tool)) {
    target = typeof node === 'string' ? node : anyNode
  } else if (typeof guest === 'number' && !sshTools.has(tool)) {
    target = guest
  }
  const denial = useDeniedActions(cluster, target).find((denied) => denied.tool === tool) ?? null
  // A privilege that is missing on one node or storage may be granted on another.
  const isLocal = denial?.missing.every(({ path }) => /^\/(nodes|storage)\//.test(path))
  if (needsAnyNode && denial && isLocal && !isScopeDenial(denial)) {
    return null
  }
  return denial
}
