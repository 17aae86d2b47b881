import type {
  ClusterDelta,
  ClusterHeader,
  ClusterView,
  GuestNumbers,
  GuestView,
  NodeView,
} from '../../src/contract/hubs.gen.ts'

export const clusterHeader: ClusterHeader = {
  instance: 'one',
  name: 'Lab',
  observedAt: '2026-01-31T12:00:00Z',
  unreachableSince: null,
  error: null,
  quorate: true,
  version: '9.1',
  access: { canSeeNodes: true, canSeeGuests: true, canSeeStorage: true, missing: [], fixCommands: [] },
  observer: null,
  cadenceSeconds: 10,
}

export const buildNode = (name: string, change: Partial<NodeView> = {}): NodeView => ({
  name,
  status: 'online',
  cpu: 0.25,
  maxCpu: 8,
  memory: 8 * 2 ** 30,
  maxMemory: 32 * 2 ** 30,
  arcSize: null,
  swap: null,
  maxSwap: null,
  rootUsed: null,
  rootTotal: null,
  ioWait: null,
  load: null,
  startedAt: null,
  version: null,
  newerThanTested: null,
  kernel: null,
  cpuModel: null,
  temperature: null,
  missing: false,
  observedAt: '2026-01-31T12:00:00Z',
  ...change,
})

export const buildGuest = (vmid: number, change: Partial<GuestView> = {}): GuestView => ({
  vmid,
  name: `guest-${vmid}`,
  node: 'pve1',
  type: 'vm',
  status: 'running',
  halt: null,
  cpu: 0.1,
  maxCpu: 2,
  memory: 2 ** 30,
  maxMemory: 4 * 2 ** 30,
  memoryHost: null,
  disk: null,
  maxDisk: null,
  netIn: 100,
  netOut: 50,
  diskRead: 0,
  diskWrite: 0,
  startedAt: null,
  tags: [],
  pool: null,
  lock: null,
  haState: null,
  template: false,
  missing: false,
  vmidSince: null,
  ...change,
})

export const buildClusterView = (
  key: string,
  guests: readonly GuestView[],
  change: Partial<ClusterView> = {},
): ClusterView => ({
  key,
  header: clusterHeader,
  nodes: [buildNode('pve1'), buildNode('pve2')],
  guests,
  storages: [],
  tasks: [],
  ...change,
})

export const buildDelta = (change: Partial<ClusterDelta>): ClusterDelta => ({
  header: null,
  observedAt: '2026-01-31T12:00:10Z',
  nodes: null,
  guests: null,
  guestNumbers: null,
  storages: null,
  tasks: null,
  removedNodes: null,
  removedGuests: null,
  removedStorages: null,
  removedTasks: null,
  ...change,
})

const all = (vmids: readonly number[], value: number) => vmids.map(() => value)

export const buildGuestNumbers = (vmids: readonly number[], cpu: number, memory = 2_048): GuestNumbers => ({
  vmids,
  cpu: all(vmids, cpu),
  memory: all(vmids, memory),
  memoryHost: all(vmids, -1),
  disk: all(vmids, -1),
  netIn: all(vmids, 1_000),
  netOut: all(vmids, -1),
  diskRead: all(vmids, 0),
  diskWrite: all(vmids, 0),
})

export const buildGuests = (count: number): GuestView[] =>
  Array.from({ length: count }, (_, i) => buildGuest(100 + i))
