import type { BadgeTone } from '../../components/Badge.tsx'
import type { BackupCoverageState, GuestBackupCoverage } from '../../contract/rest.gen.ts'

interface StateInfo {
  readonly label: string
  readonly tone: BadgeTone
  /** Lower is worse. */
  readonly rank: number
}

export const BACKUP_STATES: Readonly<Record<BackupCoverageState, StateInfo>> = {
  none: { label: 'No backup', tone: 'bad', rank: 0 },
  failed: { label: 'Failed', tone: 'bad', rank: 1 },
  damaged: { label: 'Damaged', tone: 'bad', rank: 2 },
  overdue: { label: 'Overdue', tone: 'warn', rank: 3 },
  unknown: { label: 'Unknown', tone: 'warn', rank: 4 },
  ok: { label: 'Backed up', tone: 'ok', rank: 5 },
  ignored: { label: 'Ignored', tone: 'neutral', rank: 6 },
}

/** The sort key for the last backup. A guest without a backup sorts as the oldest. */
export function getBackupTime(coverage: GuestBackupCoverage | undefined): number | null {
  if (coverage?.lastBackupAt) {
    return Date.parse(coverage.lastBackupAt)
  }
  return !coverage || coverage.state === 'unknown' ? null : 0
}
