export type ScheduleRunStatus = 'running' | 'succeeded' | 'failed' | 'refused' | 'missed' | 'unknown'

export interface ScheduleRunView {
  readonly id: number
  readonly scheduleId: string
  readonly cluster: string
  readonly tool: string
  readonly targets: string
  readonly dueAt: string
  readonly finishedAt: string | null
  readonly status: ScheduleRunStatus
  readonly message: string | null
  readonly auditId: string | null
}

export interface ScheduleView {
  readonly id: string
  readonly tool: string
  readonly args: unknown
  readonly schedule: string
  readonly timeZone: string
  readonly nextRunAt: string | null
  readonly lastRun: ScheduleRunView | null
  readonly description: string
  readonly upcoming: readonly string[]
  readonly cluster: string
  readonly targets: string
  readonly paused: boolean
  readonly createdBy: string
  readonly approvedBy: string
  readonly createdAt: string
}

export interface ScheduleList {
  readonly items: readonly ScheduleView[]
}

export interface ScheduleRunList {
  readonly items: readonly ScheduleRunView[]
}

export interface MaintenanceRepeat {
  readonly schedule: string
  readonly timeZone: string
  readonly durationMinutes: number
}

/** The new property of MaintenanceWindow. Delete this type when the contract is generated. */
export interface RepeatingWindow {
  readonly repeat?: MaintenanceRepeat | null
}
