import type { RowTone } from '../../../components/table/columns.ts'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import type { GuestAddresses, GuestBackupCoverage } from '../../../contract/rest.gen.ts'
import type { Cluster } from '../../clusters/clusterState.ts'
import { countGuests } from '../../clusters/countGuests.ts'
import { isRunning } from '../../clusters/resources/guestFacts.ts'
import { getHaltReason } from '../haltReason.ts'

export interface GuestRow {
  readonly id: string
  readonly cluster: string
  readonly clusterName: string
  readonly guest: GuestView
  readonly backup: GuestBackupCoverage | undefined
  readonly ip: GuestAddresses | undefined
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
): GuestRow {
  const clusterName = cluster.header.name
  const cached = rowCache.get(guest)
  if (
    cached?.cluster === cluster.key &&
    cached.clusterName === clusterName &&
    cached.backup === backup &&
    cached.ip === ip
  ) {
    return cached
  }
  const row = { id: `${cluster.key}/${guest.vmid}`, cluster: cluster.key, clusterName, guest, backup, ip }
  rowCache.set(guest, row)
  return row
}

/** Joins the live guests with their backup state and addresses. Rows are in ID order, which breaks sort ties. */
export function buildGuestRows(
  clusters: readonly Cluster[],
  coverage: readonly GuestBackupCoverage[],
  addresses: AddressesByCluster,
  node?: string,
): readonly GuestRow[] {
  const rows: GuestRow[] = []
  for (const cluster of clusters) {
    const backups = new Map(
      coverage.filter((item) => item.cluster === cluster.key).map((item) => [item.vmid, item]),
    )
    for (const guest of cluster.guests.values()) {
      if (node === undefined || guest.node === node) {
        const ip = isRunning(guest) ? addresses[cluster.key]?.[guest.vmid] : undefined
        rows.push(getRow(cluster, guest, backups.get(guest.vmid), ip))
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

export function getRowTone({ guest }: GuestRow): RowTone {
  if (guest.missing || guest.status === 'unknown') {
    return 'warn'
  }
  if (getHaltReason(guest)) {
    return 'bad'
  }
  return guest.status === 'stopped' ? 'muted' : undefined
}

export const countRows = (rows: readonly GuestRow[]) => countGuests(rows.map((row) => row.guest))
