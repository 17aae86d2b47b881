import type {
  BackupCoverage,
  BackupCoverageState,
  BackupProtection,
  GuestBackupCoverage,
} from '../../contract/rest.gen.ts'
import type { ClusterStatus } from '../clusters/useClusterStatuses.ts'

export interface BackupSummary {
  readonly total: number
  readonly counts: Readonly<Record<BackupProtection, number>>
  /** The guests whose backup is missing, failed, damaged or overdue, worst first. */
  readonly problems: readonly GuestBackupCoverage[]
}

const PROBLEM_STATES: ReadonlySet<BackupCoverageState> = new Set(['none', 'failed', 'damaged', 'overdue'])

/** The server caches the coverage, so a good state counts as unknown while its cluster has no current data. */
export function summarizeBackups(
  { items }: BackupCoverage,
  clusters: readonly ClusterStatus[],
): BackupSummary {
  const liveKeys = new Set(clusters.filter(({ live }) => live === 'live').map(({ key }) => key))
  const counts = { ok: 0, overdue: 0, damaged: 0, none: 0, ignored: 0, unknown: 0 }
  for (const { cluster, protection } of items) {
    counts[protection === 'ok' && !liveKeys.has(cluster) ? 'unknown' : protection]++
  }
  return { total: items.length, counts, problems: items.filter(({ state }) => PROBLEM_STATES.has(state)) }
}
