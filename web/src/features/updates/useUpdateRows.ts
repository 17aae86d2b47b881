import { useQueries } from '@tanstack/react-query'
import { describeError } from '../../lib/api/errors.ts'
import { useHasWholeClusters } from '../auth/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { getResourceStatus } from '../clusters/resources/resourceStatus.ts'
import { nodeUpdatesQuery } from './api.ts'
import { guestUpdatesQuery, pendingGuestUpdatesQuery } from './guests/api.ts'
import { useContainerChecks } from './guests/useContainerChecks.ts'
import { useGuestCheckRuns } from './guests/useGuestCheckRuns.ts'
import { compareRows, createGuestRow, createNodeRow, type UpdateRow } from './updateRows.ts'

const getMessage = (error: unknown) => (error ? describeError(error).message : null)

/** The nodes and guests of the clusters with their updates. With `onlyNode`, only the guests of that node. */
export function useUpdateRows(clusters: readonly Cluster[], onlyNode?: string) {
  const showsNodes = useHasWholeClusters() && onlyNode === undefined
  const nodes = showsNodes
    ? clusters.flatMap((cluster) => [...cluster.nodes.values()].map((node) => ({ cluster, node })))
    : []
  const nodeResults = useQueries({
    queries: nodes.map(({ cluster, node }) => ({
      ...nodeUpdatesQuery(cluster.key, node.name),
      enabled: getResourceStatus(node) === 'online',
    })),
  })
  const isChecking = useGuestCheckRuns().length > 0
  const pending = useQueries({
    queries: clusters.map(({ key }) => pendingGuestUpdatesQuery(key, isChecking)),
  })
  const history = useQueries({ queries: clusters.map(({ key }) => guestUpdatesQuery(key)) })
  const containerChecks = useContainerChecks(clusters, onlyNode)

  const nodeRows = nodes.map(({ cluster, node }, index) => {
    const { data, error, isLoading = false } = nodeResults[index] ?? {}
    return createNodeRow(cluster, node, { data, error: getMessage(error), isLoading })
  })
  const guestRows = clusters.flatMap((cluster, index) => {
    const { data, error, isLoading = false } = pending[index] ?? {}
    const checks = new Map(data?.items.map((check) => [check.vmid, check]))
    return [...cluster.guests.values()]
      .filter((guest) => !guest.template && !guest.missing && (onlyNode ?? guest.node) === guest.node)
      .map((guest) => {
        const isListed = guest.type === 'container' && guest.status === 'running'
        const nodeCheck = containerChecks.find(
          (check) => isListed && check.cluster === cluster.key && check.node === guest.node,
        )
        const reading = {
          data: checks.get(guest.vmid),
          error: getMessage(error ?? nodeCheck?.error),
          isLoading: isLoading || Boolean(nodeCheck?.isFetching),
        }
        const lastUpdate = history[index]?.data?.items.find(
          ({ vmid, name }) => vmid === guest.vmid && name === guest.name,
        )
        return createGuestRow(cluster, guest, reading, lastUpdate)
      })
  })
  const rows: readonly UpdateRow[] = [...nodeRows, ...guestRows].sort(compareRows)
  const isUnknownOn = (cluster: string, node: string) =>
    rows.some(
      (row) =>
        row.cluster === cluster &&
        row.node === node &&
        row.type === 'container' &&
        row.isRunning &&
        !row.check,
    )
  const failed = containerChecks.find(({ error, cluster, node }) => error && isUnknownOn(cluster, node))
  return { rows, containerError: failed?.error ?? null }
}
