import type { GuestView } from '../../../contract/hubs.gen.ts'
import type { HealthDetails } from '../../../contract/rest.gen.ts'
import { compareText } from '../../../lib/compareText.ts'
import type { ClusterStatus } from '../../clusters/useClusterStatuses.ts'

export interface MapGuest {
  readonly vmid: number
  readonly name: string
  /** The Proxmox status, `unknown` without current data, or `problem`. */
  readonly state: string
  readonly isCritical: boolean
}

export interface MapGroup {
  readonly cluster: ClusterStatus
  readonly node: string
  readonly guests: readonly MapGuest[]
  readonly total: number
}

/** The Guests page and the heat map show the rest. */
const MAX_GUESTS = 48
const MAX_GROUPS = 8

const countProblems = (guests: readonly MapGuest[]) =>
  guests.filter(({ state }) => state === 'problem').length

function groupByNode(cluster: ClusterStatus, health: HealthDetails | undefined): MapGroup[] {
  const criticalTargets = new Set(
    health?.problems.filter(({ level }) => level === 'critical').map(({ target }) => target),
  )
  const problemTargets = new Set(cluster.health.problemTargets)
  const getState = ({ vmid, status, missing }: GuestView) => {
    if (problemTargets.has(`guest/${vmid}`)) {
      return 'problem'
    }
    return cluster.live === 'live' && !missing ? status : 'unknown'
  }
  const byNode = new Map<string, MapGuest[]>()
  for (const guest of cluster.state?.guests.values() ?? []) {
    if (!guest.template) {
      const guests = byNode.get(guest.node) ?? []
      byNode.set(guest.node, guests)
      guests.push({
        vmid: guest.vmid,
        name: guest.name,
        state: getState(guest),
        isCritical: criticalTargets.has(`guest/${guest.vmid}`),
      })
    }
  }
  return [...byNode]
    .map(([node, guests]) => ({ cluster, node, guests, total: guests.length }))
    .sort((a, b) => compareText(a.node, b.node))
}

const getRank = ({ state }: MapGuest) => ({ problem: 0, unknown: 1 })[state] ?? 2

/** Groups the guests by node. Where not all fit, the nodes and guests with problems are kept. */
export function buildGuestMap(
  clusters: readonly ClusterStatus[],
  health: Readonly<Record<string, HealthDetails>>,
) {
  const all = clusters.flatMap((cluster) => groupByNode(cluster, health[cluster.key]))
  const kept = new Set(
    all
      .map((group) => ({ group, problems: countProblems(group.guests) }))
      .sort((a, b) => b.problems - a.problems)
      .slice(0, MAX_GROUPS)
      .map(({ group }) => group),
  )
  const shown = all.filter((group) => kept.has(group))
  const fitsWhole = shown.reduce((count, { total }) => count + total, 0) <= MAX_GUESTS
  const limit = fitsWhole ? MAX_GUESTS : Math.floor(MAX_GUESTS / shown.length)
  const groups: MapGroup[] = shown.map((group) => ({
    ...group,
    guests: [...group.guests].sort((a, b) => getRank(a) - getRank(b) || a.vmid - b.vmid).slice(0, limit),
  }))
  return { groups, hiddenNodes: all.length - shown.length }
}
