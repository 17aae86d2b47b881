import type * as Generated from './rest.gen.ts'

export interface UnreadAuditData {
  readonly what: string
  readonly count: number
  readonly reason: string
}

export type Finding = Generated.Finding & { readonly impact: string | null; readonly fix: string | null }

export type HealthScanReport = Generated.HealthScanReport & { readonly notChecked: readonly UnreadAuditData[] }

export interface FindingPage {
  readonly items: readonly Finding[]
  readonly roundAt: string | null
  readonly reports: readonly HealthScanReport[]
}

export type NotificationSettings = Generated.NotificationSettings & { readonly weeklyReport?: boolean }

export interface WeeklyFinding {
  readonly id: string
  readonly summary: string
  readonly isNew: boolean
  readonly evidence: readonly Generated.Evidence[]
}

export interface WeeklyFindingGroup {
  readonly kind: string
  readonly title: string
  readonly impact: string
  readonly fix: string
  readonly count: number
  readonly items: readonly WeeklyFinding[]
}

export interface WeeklyClusterReport {
  readonly cluster: string
  readonly name: string
  readonly health: string
  readonly checkedAt: string | null
  readonly incidentsOpened: number
  readonly incidentsResolved: number
  readonly findingsFixed: number
  readonly storages: readonly { readonly storage: string; readonly usage: number | null }[]
  readonly findings: readonly WeeklyFindingGroup[]
  readonly ignored: readonly Readonly<Record<'id' | 'summary' | 'by' | 'reason', string>>[]
  readonly notChecked: readonly UnreadAuditData[]
}

export interface WeeklyReport {
  readonly from: string
  readonly to: string
  readonly clusters: readonly WeeklyClusterReport[]
}

export interface WeeklyReportRecipients {
  readonly channels: readonly string[]
}
