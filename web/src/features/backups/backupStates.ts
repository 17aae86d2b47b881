import type { BadgeTone } from '../../components/status/Badge.tsx'
import type { BackupCoverageState, BackupResult, GuestBackupCoverage } from '../../contract/rest.gen.ts'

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

export const RESULT_LABELS: Readonly<Record<BackupResult, string>> = {
  ok: 'Succeeded',
  failed: 'Failed',
  running: 'Running…',
  cancelled: 'Cancelled',
}

/** `failed` selects by the last attempt, and every other state by the protection. A guest can match both. */
export const hasBackupState = (coverage: GuestBackupCoverage | undefined, state: string): boolean =>
  state === 'failed' ? Boolean(coverage?.lastError) : coverage?.protection === state

/** The sort key for the last backup. A guest without a backup sorts as the oldest. */
export function getBackupTime(coverage: GuestBackupCoverage | undefined): number | null {
  if (coverage?.lastBackupAt) {
    return Date.parse(coverage.lastBackupAt)
  }
  return !coverage || coverage.protection === 'unknown' ? null : 0
}
