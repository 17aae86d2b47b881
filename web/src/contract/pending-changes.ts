import type { TextDiff } from './pending-diff.ts'

export type ChangeEntryKind =
  | 'guestConfig'
  | 'networkConfig'
  | 'storageConfig'
  | 'packageUpgrade'
  | 'migration'
  | 'reboot'
  | 'task'

export interface ChangedSetting {
  readonly key: string
  readonly before: string | null
  readonly after: string | null
}

export interface ChangeEntry {
  readonly id: string
  readonly kind: ChangeEntryKind
  readonly at: string
  readonly summary: string
  readonly notBefore: string | null
  readonly node: string | null
  readonly vmid: number | null
  readonly storage: string | null
  readonly user: string | null
  readonly upid: string | null
  readonly taskType: string | null
  readonly error: string | null
  readonly settings: readonly ChangedSetting[]
  readonly diff: TextDiff | null
}

export interface ChangeTimelineResponse {
  readonly entries: readonly ChangeEntry[]
  readonly truncated: boolean
  readonly warnings: readonly string[]
}
