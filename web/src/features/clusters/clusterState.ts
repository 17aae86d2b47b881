import type {
  ClusterDelta,
  ClusterHeader,
  ClusterView,
  GuestNumbers,
  GuestView,
  NodeView,
  StorageView,
  TaskView,
} from '../../contract/hubs.gen.ts'

export interface Cluster {
  readonly key: string
  readonly header: ClusterHeader
  readonly sequence: number
  readonly nodes: ReadonlyMap<string, NodeView>
  readonly guests: ReadonlyMap<number, GuestView>
  readonly storages: ReadonlyMap<string, StorageView>
  readonly tasks: ReadonlyMap<string, TaskView>
}

const MIB = 1_048_576

const indexBy = <K, V>(rows: readonly V[], key: (row: V) => K): ReadonlyMap<K, V> =>
  new Map(rows.map((row) => [key(row), row]))

export const clusterFromView = (view: ClusterView, sequence: number): Cluster => ({
  key: view.key,
  header: view.header,
  sequence,
  nodes: indexBy(view.nodes, (row) => row.name),
  guests: indexBy(view.guests, (row) => row.vmid),
  storages: indexBy(view.storages, (row) => row.id),
  tasks: indexBy(view.tasks, (row) => row.upid),
})

function mergeRows<K, V>(
  previous: ReadonlyMap<K, V>,
  rows: readonly V[] | null,
  removed: readonly K[] | null,
  key: (row: V) => K,
): ReadonlyMap<K, V> {
  if (!rows?.length && !removed?.length) {
    return previous
  }
  const next = new Map(previous)
  for (const row of rows ?? []) {
    next.set(key(row), row)
  }
  for (const id of removed ?? []) {
    next.delete(id)
  }
  return next
}

/** The server sends -1 for an unknown value. */
const scale = (value: number | undefined, unit: number): number | null =>
  value === undefined || value < 0 ? null : value * unit

const fromThousandths = (value: number | undefined): number | null =>
  value === undefined || value < 0 ? null : value / 1_000

function applyGuestNumbers(previous: ReadonlyMap<number, GuestView>, numbers: GuestNumbers | null) {
  if (!numbers?.vmids.length) {
    return previous
  }
  const next = new Map(previous)
  for (const [i, vmid] of numbers.vmids.entries()) {
    const guest = next.get(vmid)
    if (!guest) {
      continue
    }
    next.set(vmid, {
      ...guest,
      cpu: fromThousandths(numbers.cpu[i]),
      memory: scale(numbers.memory[i], MIB),
      memoryHost: scale(numbers.memoryHost[i], MIB),
      disk: scale(numbers.disk[i], MIB),
      netIn: scale(numbers.netIn[i], 1),
      netOut: scale(numbers.netOut[i], 1),
      diskRead: scale(numbers.diskRead[i], 1),
      diskWrite: scale(numbers.diskWrite[i], 1),
    })
  }
  return next
}

/** Unchanged rows keep their identity, so only changed rows render again. */
export const applyDelta = (previous: Cluster, delta: ClusterDelta, sequence: number): Cluster => ({
  key: previous.key,
  header: { ...(delta.header ?? previous.header), observedAt: delta.observedAt },
  sequence,
  nodes: mergeRows(previous.nodes, delta.nodes, delta.removedNodes, (row) => row.name),
  guests: applyGuestNumbers(
    mergeRows(previous.guests, delta.guests, delta.removedGuests, (row) => row.vmid),
    delta.guestNumbers,
  ),
  storages: mergeRows(previous.storages, delta.storages, delta.removedStorages, (row) => row.id),
  tasks: mergeRows(previous.tasks, delta.tasks, delta.removedTasks, (row) => row.upid),
})
