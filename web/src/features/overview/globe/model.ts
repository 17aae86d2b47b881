import type { GuestView, NodeView } from '../../../contract/hubs.gen.ts'
import { compareText } from '../../../lib/compareText.ts'
import { getMemoryFraction } from '../../clusters/resources/nodeMemory.ts'
import type { ClusterStatus } from '../../clusters/useClusterStatuses.ts'
import { FULL_CIRCLE } from './geometry.ts'

export interface GuestPoint {
  readonly longitude: number
  readonly latitude: number
  readonly load: number | null
  readonly state: 'running' | 'stopped' | 'unknown' | 'problem'
}

export interface NodeSector {
  readonly name: string
  /** `down` means that the node is offline or its cluster is unreachable. */
  readonly state: 'online' | 'down' | 'unknown'
  readonly hasProblem: boolean
  readonly cpu: number | null
  readonly memory: number | null
  readonly points: readonly GuestPoint[]
}

/** More points cannot be distinguished at this size. Guests with a problem of their own are always drawn. */
const MAX_POINTS = 1_500

/** The Halton sequence spreads points evenly without a visible grid. */
function halton(index: number, base: number): number {
  let result = 0
  let fraction = 1
  for (let rest = index; rest > 0; rest = Math.floor(rest / base)) {
    fraction /= base
    result += fraction * (rest % base)
  }
  return result
}

function getNodeState({ live }: ClusterStatus, node: NodeView): NodeSector['state'] {
  if (live === 'unreachable' || (live === 'live' && node.status === 'offline')) {
    return 'down'
  }
  return live === 'live' && node.status === 'online' && !node.missing ? 'online' : 'unknown'
}

function getGuestState(
  guest: GuestView,
  nodeState: NodeSector['state'],
  hasProblem: boolean,
): GuestPoint['state'] {
  if (hasProblem || nodeState === 'down') {
    return 'problem'
  }
  if (nodeState === 'unknown' || guest.missing || guest.status === 'unknown') {
    return 'unknown'
  }
  return guest.status === 'running' ? 'running' : 'stopped'
}

function listNodes(cluster: ClusterStatus) {
  const problemTargets = new Set(cluster.health.problemTargets)
  const nodes = [...(cluster.state?.nodes.values() ?? [])]
    .sort((a, b) => compareText(a.name, b.name))
    .map((node) => ({ node, state: getNodeState(cluster, node), guests: [] as GuestView[], problemTargets }))
  const byName = new Map(nodes.map((entry) => [entry.node.name, entry]))
  for (const guest of cluster.state?.guests.values() ?? []) {
    if (!guest.template) {
      byName.get(guest.node)?.guests.push(guest)
    }
  }
  return nodes
}

/** Each node is a sector of the globe, and its guests are points in that sector. */
export function buildSectors(clusters: readonly ClusterStatus[]): readonly NodeSector[] {
  const nodes = clusters.flatMap(listNodes)
  const width = FULL_CIRCLE / Math.max(1, nodes.length)
  const stride = Math.max(
    1,
    Math.ceil(nodes.reduce((total, { guests }) => total + guests.length, 0) / MAX_POINTS),
  )
  return nodes.map(({ node, state, guests, problemTargets }, nodeIndex) => {
    const hasProblem = (guest: GuestView) => problemTargets.has(`guest/${guest.vmid}`)
    return {
      name: node.name,
      state,
      hasProblem: state === 'down' || problemTargets.has(`node/${node.name}`),
      cpu: node.cpu,
      memory: getMemoryFraction(node),
      points: guests
        .filter((guest, index) => index % stride === 0 || hasProblem(guest))
        .map((guest, index) => ({
          longitude: nodeIndex * width + (halton(index + 1, 2) - 0.5) * width * 0.84,
          latitude: Math.asin((halton(index + 1, 3) * 2 - 1) * 0.86),
          load: guest.cpu,
          state: getGuestState(guest, state, hasProblem(guest)),
        })),
    }
  })
}
