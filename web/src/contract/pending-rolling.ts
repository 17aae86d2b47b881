export type RollingUpdateState =
  | 'running'
  | 'pausing'
  | 'paused'
  | 'stopped'
  | 'failed'
  | 'interrupted'
  | 'completed'

export type RollingUpdateNodeState = 'pending' | 'inProgress' | 'done' | 'skipped'

export type RollingUpdateStep = 'check' | 'drain' | 'upgrade' | 'reboot' | 'return'

export interface RollingUpdateNode {
  readonly name: string
  readonly state: RollingUpdateNodeState
  readonly step: RollingUpdateStep | null
  readonly notes: readonly string[]
  readonly manualSteps: readonly string[]
}

export interface RollingUpdate {
  readonly id: string
  readonly cluster: string
  readonly state: RollingUpdateState
  readonly requestedBy: string | null
  readonly startedAt: string
  readonly nodes: readonly RollingUpdateNode[]
  readonly message: string | null
}

export interface RollingUpdateList {
  readonly items: readonly RollingUpdate[]
}
