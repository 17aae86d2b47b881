import type { TextDiff } from './pending-diff.ts'

export type BackupEntryKind = 'disk' | 'directory' | 'file' | 'hardLink' | 'other'

export interface BackupEntry {
  readonly path: string
  readonly name: string
  readonly kind: BackupEntryKind
  readonly sizeBytes: number | null
  readonly modifiedAt: string | null
}

export interface BackupDirectory {
  readonly entries: readonly BackupEntry[]
  readonly total: number
}

export interface HostConfigVersion {
  readonly id: number
  readonly cluster: string
  readonly node: string
  readonly createdAt: string
  readonly checkedAt: string
  readonly createdBy: string | null
  readonly fileCount: number
  readonly sizeBytes: number
}

export interface HostConfigNode {
  readonly cluster: string
  readonly node: string
  readonly canBackUp: boolean
  readonly error: string | null
  readonly versions: readonly HostConfigVersion[]
}

export interface HostConfigBackupResult {
  readonly version: HostConfigVersion
  readonly changed: boolean
}

export type HostConfigChangeKind = 'added' | 'removed' | 'modified'

export interface HostConfigFileChange {
  readonly path: string
  readonly kind: HostConfigChangeKind
  readonly permissions: string | null
  readonly diff: TextDiff | null
}

export interface HostConfigChanges {
  readonly files: readonly HostConfigFileChange[]
  readonly total: number
  readonly excludedPaths: readonly string[]
}
