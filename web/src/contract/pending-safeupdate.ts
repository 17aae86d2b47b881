export type GuestUpdateState =
  | 'pending'
  | 'running'
  | 'updated'
  | 'upToDate'
  | 'notVerified'
  | 'skipped'
  | 'blocked'
  | 'rolledBack'
  | 'failed'
  | 'unknown'
  | 'interrupted'

export type GuestUpdateStep = 'check' | 'snapshot' | 'upgrade' | 'reboot' | 'verify' | 'rollback'

export interface GuestUpdate {
  readonly id: string
  readonly auditId: string
  readonly cluster: string
  readonly vmid: number
  readonly name: string
  readonly startedAt: string
  readonly state: GuestUpdateState
  readonly step: GuestUpdateStep | null
  readonly snapshot: string | null
  readonly packages: number | null
  readonly rebooted: boolean
  readonly message: string | null
}

export interface GuestUpdateList {
  readonly items: readonly GuestUpdate[]
}
