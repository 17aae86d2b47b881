import type { GuestType } from './hubs.gen.ts'

export type BackupCoverageState = 'ok' | 'overdue' | 'failed' | 'damaged' | 'none' | 'ignored' | 'unknown'
export type BackupResult = 'ok' | 'failed' | 'running'

export interface BackupCoverage {
  readonly items: readonly GuestBackupCoverage[]
  readonly unavailable: readonly UnavailableBackupSource[]
}

export interface GuestBackupCoverage {
  readonly cluster: string
  readonly vmid: number
  readonly name: string
  readonly node: string
  readonly type: GuestType
  readonly state: BackupCoverageState
  readonly reason: string | null
  readonly lastBackupAt: string | null
  readonly lastVerifiedAt: string | null
  readonly lastRestoreTestAt: string | null
  readonly copies: number
  readonly sizeBytes: number | null
  readonly storage: string | null
  readonly lastResult: BackupResult | null
  readonly lastTask: string | null
}

export interface UnavailableBackupSource {
  readonly cluster: string
  readonly storage: string | null
  readonly reason: string
}

export interface GuestAddressList {
  readonly items: readonly GuestAddresses[]
  readonly pending: number
}

export interface GuestAddresses {
  readonly vmid: number
  readonly addresses: readonly string[]
  readonly reason: string | null
}

export interface GuestSystemInfo {
  readonly addresses: readonly GuestInterfaceAddress[]
  readonly addressesReason: string | null
  readonly fileSystems: readonly GuestFileSystemUsage[]
  readonly fileSystemsReason: string | null
}

export interface GuestInterfaceAddress {
  readonly interface: string
  readonly address: string
  readonly prefix: number | null
}

export interface GuestFileSystemUsage {
  readonly mountPoint: string
  readonly type: string | null
  readonly usedBytes: number | null
  readonly totalBytes: number | null
}

export interface PendingGuestConfig {
  readonly notes: string | null
  readonly entries: readonly PendingConfigEntry[]
}

export interface PendingConfigEntry {
  readonly key: string
  readonly value: string | null
  readonly pending: string | null
  readonly pendingDelete: boolean
}

export interface ProxmoxLink {
  readonly url: string | null
}
