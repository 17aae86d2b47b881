import type { GuestView, NodeView } from '../../contract/hubs.gen.ts'
import type { GuestUpdate, PendingGuestUpdates } from '../../contract/rest.gen.ts'
import type { QueryParams } from '../../hooks/useQueryParams.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { compareByName, getResourceStatus } from '../clusters/resources/resourceStatus.ts'
import type { NodeUpdates } from './api.ts'

/** Most urgent first. */
const STATES = ['security', 'pending', 'unknown', 'current'] as const
export type UpdateState = (typeof STATES)[number]

/** The pending updates of a node or guest. */
export interface UpdateRow {
  readonly id: string
  readonly cluster: string
  readonly clusterName: string
  readonly name: string
  readonly type: 'node' | GuestView['type']
  readonly node: string

  /** Undefined for a node. */
  readonly guest?: GuestView
  readonly isRunning: boolean

  /** Null if unknown. */
  readonly total: number | null
  readonly security: number
  readonly isLoading: boolean

  /** Why the check failed. */
  readonly error: string | null
  readonly check?: PendingGuestUpdates | undefined
  readonly lastUpdate?: GuestUpdate | undefined
}

interface Reading<T> {
  readonly data: T | undefined
  readonly error: string | null
  readonly isLoading: boolean
}

export function getUpdateState({ total, security }: UpdateRow): UpdateState {
  if (total === null) {
    return 'unknown'
  }
  if (total === 0) {
    return 'current'
  }
  return security > 0 ? 'security' : 'pending'
}

export function createNodeRow(cluster: Cluster, node: NodeView, reading: Reading<NodeUpdates>): UpdateRow {
  const isRunning = getResourceStatus(node) === 'online'
  const error = reading.error ?? reading.data?.unknownBecause ?? null
  const updates = isRunning && error === null ? reading.data : undefined
  return {
    id: `${cluster.key}/node/${node.name}`,
    cluster: cluster.key,
    clusterName: cluster.header.name,
    name: node.name,
    type: 'node',
    node: node.name,
    isRunning,
    total: updates?.total ?? null,
    security: updates?.likelySecurity ?? 0,
    isLoading: reading.isLoading,
    error,
  }
}

export function createGuestRow(
  cluster: Cluster,
  guest: GuestView,
  { data: check, error, isLoading }: Reading<PendingGuestUpdates>,
  lastUpdate?: GuestUpdate,
): UpdateRow {
  return {
    id: `${cluster.key}/guest/${guest.vmid}`,
    cluster: cluster.key,
    clusterName: cluster.header.name,
    name: formatGuest(guest),
    type: guest.type,
    node: guest.node,
    guest,
    isRunning: guest.status === 'running',
    total: check?.total ?? null,
    security: check?.security ?? 0,
    isLoading,
    error: check?.error ?? error,
    check,
    lastUpdate,
  }
}

/** Nodes first, then the guests by urgency. */
export const compareRows = (a: UpdateRow, b: UpdateRow): number =>
  Number(b.type === 'node') - Number(a.type === 'node') ||
  STATES.indexOf(getUpdateState(a)) - STATES.indexOf(getUpdateState(b)) ||
  Number(b.isRunning) - Number(a.isRunning) ||
  compareByName(a, b)

/** The status `pending` includes security updates. */
export function filterRows(
  rows: readonly UpdateRow[],
  { q = '', status, type }: QueryParams,
): readonly UpdateRow[] {
  const words = q.toLowerCase().split(/\s+/)
  return rows.filter((row) => {
    const state = getUpdateState(row)
    const text = [row.name, row.node, ...(row.guest?.tags ?? [])].join(' ').toLowerCase()
    return (
      (!status || status === state || (status === 'pending' && state === 'security')) &&
      (!type || type === row.type) &&
      words.every((word) => text.includes(word))
    )
  })
}
