export type RestoreDrillResult = 'running' | 'passed' | 'failed' | 'inconclusive' | 'interrupted'

export type RestoreDrillCleanup = 'pending' | 'removed' | 'skipped'

export interface RestoreDrill {
  readonly id: string
  readonly cluster: string
  readonly vmid: number
  readonly name: string
  readonly type: 'vm' | 'container'
  readonly volume: string
  readonly backupAt: string | null
  readonly node: string
  readonly storage: string
  readonly temporaryVmid: number
  readonly startedAt: string
  readonly finishedAt: string | null
  readonly restoreSeconds: number | null
  readonly bootSeconds: number | null
  readonly result: RestoreDrillResult
  readonly message: string
  readonly cleanup: RestoreDrillCleanup
  readonly cleanupMessage: string | null
}

export interface RestoreDrillList {
  readonly items: readonly RestoreDrill[]
}
