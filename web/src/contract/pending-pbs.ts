export interface PbsServerList {
  readonly items: readonly PbsServerView[]
}

export interface PbsServerView {
  readonly key: string
  readonly name: string
  readonly address: string
  readonly simulated: boolean
  readonly version: string | null
  readonly error: string | null
  readonly lastSeenAt: string | null
  readonly missingPrivileges: readonly PbsMissingPrivilege[]
  readonly datastores: readonly PbsDatastoreView[]
  readonly jobs: readonly PbsJobView[]
  readonly jobErrors: readonly string[]
}

export interface PbsMissingPrivilege {
  readonly privilege: string
  readonly path: string
  readonly neededTo: string
}

export interface PbsDatastoreView {
  readonly name: string
  readonly totalBytes: number | null
  readonly usedBytes: number | null
  readonly usedFraction: number | null
  readonly estimatedFullAt: string | null
  readonly deduplicationFactor: number | null
  readonly error: string | null
  readonly namespaces: readonly PbsNamespaceView[]
}

export interface PbsNamespaceView {
  readonly name: string
  readonly error: string | null
  readonly groups: number | null
  readonly snapshots: number | null
  readonly verified: number | null
  readonly failedVerification: number | null
  readonly lastBackupAt: string | null
}

export type PbsJobType = 'verify' | 'prune' | 'sync' | 'gc'

export type PbsJobStatus =
  | 'ok'
  | 'warning'
  | 'failed'
  | 'overdue'
  | 'running'
  | 'pending'
  | 'disabled'
  | 'unknown'

export interface PbsJobView {
  readonly type: PbsJobType
  readonly id: string
  readonly datastore: string
  readonly namespace: string
  readonly schedule: string | null
  readonly details: string | null
  readonly status: PbsJobStatus
  readonly lastResult: string | null
  readonly lastRunAt: string | null
  readonly nextRunAt: string | null
}

export type PbsVerification = 'none' | 'ok' | 'failed'

export interface PbsSnapshotPage {
  readonly items: readonly PbsSnapshotView[]
  readonly total: number
}

export interface PbsSnapshotView {
  readonly group: string
  readonly time: string
  readonly sizeBytes: number
  readonly verification: PbsVerification
  readonly verifiedAt: string | null
  readonly protected: boolean
}

export interface PbsProbeResponse {
  readonly address: string
  readonly fingerprint: string
  readonly subject: string
  readonly publiclyTrusted: boolean
  readonly setupCommands: readonly string[]
}

export interface PbsServerRequest {
  readonly name: string | null
  readonly address: string
  readonly fingerprint: string | null
  readonly token: string | null
  readonly mayBeOffline: boolean
}

export interface PbsServerSettings {
  readonly name: string
  readonly address: string
  readonly fingerprint: string | null
  readonly tokenId: string | null
  readonly mayBeOffline: boolean
  readonly grantCommands: readonly string[]
}
