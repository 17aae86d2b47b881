import type { GuestBackupCoverage as GeneratedCoverage, UnavailableBackupSource } from './rest.gen.ts'

export type BackupCauseKind =
  | 'noJob'
  | 'jobDisabled'
  | 'diskExcluded'
  | 'sameNode'
  | 'restoreTestFailed'
  | 'notChecked'

export interface BackupCause {
  readonly kind: BackupCauseKind
  readonly message: string
  readonly job: string | null
  readonly disk: string | null
}

export interface BackupCalendar {
  readonly lastDay: string
  readonly days: string
}

export interface GuestBackupCoverage extends GeneratedCoverage {
  readonly causes: readonly BackupCause[]
  readonly calendar: BackupCalendar
}

export interface BackupCoverage {
  readonly items: readonly GuestBackupCoverage[]
  readonly unavailable: readonly UnavailableBackupSource[]
}

export interface BackupJobView {
  readonly cluster: string
  readonly id: string
  readonly enabled: boolean
  readonly schedule: string
  readonly nextRunAt: string | null
  readonly storage: string | null
  readonly mode: string
  readonly node: string | null
  readonly all: boolean
  readonly pool: string | null
  readonly guests: readonly number[]
  readonly exclude: readonly number[]
  readonly guestCount: number
  readonly retention: string | null
  readonly comment: string | null
}

export interface BackupJobList {
  readonly items: readonly BackupJobView[]
  readonly unavailable: readonly UnavailableBackupSource[]
}
