import type { RowTone } from '../../../components/table/columns.ts'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import type { GuestAddresses, GuestBackupCoverage, Problem } from '../../../contract/rest.gen.ts'
import type { Cluster } from '../../clusters/clusterState.ts'
import { countGuests } from '../../clusters/countGuests.ts'
import { isRunning } from '../../clusters/resources/guestFacts.ts'
import { getProblemTone } from '../../problems/problemDisplay.ts'
import type { ProblemLookup } from '../../problems/useProblems.ts'
import { getHaltReason } from '../haltReason.ts'

export interface GuestRow {
  readonly id: string
  readonly cluster: string
  readonly clusterName: string
  readonly guest: GuestView
  readonly backup: GuestBackupCoverage | undefined
  readonly ip: GuestAddresses | undefined
  readonly problems: readonly Problem[] | undefined
}

/** Guest addresses by cluster key and guest ID. */
export type AddressesByCluster = Readonly<
  Record<string, Readonly<Record<number, GuestAddresses>> | undefined>
>

// An unchanged guest keeps its row object, so the table does not render that row again.
const rowCache = new WeakMap<GuestView, GuestRow>()

function getRow(
  cluster: Cluster,
  guest: GuestView,
  backup: GuestRow['backup'],
  ip: GuestRow['ip'],
  problems: GuestRow['problems'],
): GuestRow {
  const clusterName = cluster.header.name
  const cached = rowCache.get(guest)
  if (
    cached?.cluster === cluster.key &&
    cached.clusterName === clusterName &&
    cached.backup === backup &&
    cached.ip === ip &&
    cached.problems === problems
  ) {
    return cached
  }
  const row = {
    id: `${cluster.key}/${guest.vmid}`,
    cluster: cluster.key,
    clusterName,
    guest,
    backup,
    ip,
    problems,
  }
  rowCache.set(guest, row)
  return row
}

/** Joins the live guests with their backup state, addresses and problems. Rows are in ID order, which breaks sort ties. */
export function buildGuestRows(
  clusters: readonly Cluster[],
  coverage: readonly GuestBackupCoverage[],
  addresses: AddressesByCluster,
  node?: string,
  findProblems?: ProblemLookup,
): readonly GuestRow[] {
  const rows: GuestRow[] = []
  for (const cluster of clusters) {
    const backups = new Map(
      coverage.filter((item) => item.cluster === cluster.key).map((item) => [item.vmid, item]),
    )
    for (const guest of cluster.guests.values()) {
      if (node === undefined || guest.node === node) {
        const ip = isRunning(guest) ? addresses[cluster.key]?.[guest.vmid] : undefined
        const problems = findProblems?.(cluster.key, `guest/${guest.vmid}`)
        rows.push(getRow(cluster, guest, backups.get(guest.vmid), ip, problems))
      }
    }
  }
  return rows.sort((left, right) => left.guest.vmid - right.guest.vmid)
}

/** Returns the function that names a row's group. Templates are a group of their own, so group sizes count guests. */
export function getGrouping(
  group: string | undefined,
  showCluster: boolean,
): ((row: GuestRow) => string) | undefined {
  if (group !== 'node' && group !== 'pool') {
    return undefined
  }
  return ({ guest, clusterName }) => {
    if (guest.template) {
      return 'Templates'
    }
    const name = guest[group] ?? 'No pool'
    return showCluster ? `${clusterName} / ${name}` : name
  }
}

export function getRowTone({ guest, problems }: GuestRow): RowTone {
  if (problems) {
    return getProblemTone(problems)
  }
  if (guest.missing || guest.status === 'unknown') {
    return 'warn'
  }
  if (getHaltReason(guest)) {
    return 'bad'
  }
  return guest.status === 'stopped' ? 'muted' : undefined
}

export const countRows = (rows: readonly GuestRow[]) => countGuests(rows.map((row) => row.guest))
