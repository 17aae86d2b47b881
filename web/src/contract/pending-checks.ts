export type ServiceCheckKind = 'http' | 'tcp' | 'dns' | 'ping' | 'systemd' | 'docker'

export type ServiceCheckStatus = 'unknown' | 'passing' | 'failing'

export interface ServiceCheckSettings {
  readonly name: string
  readonly kind: ServiceCheckKind
  readonly target: string
  readonly port: number | null
  readonly expectedStatus: number | null
  readonly expectedText: string | null
  readonly verifyCertificate: boolean
  readonly certificateWarningDays: number
  readonly dnsName: string | null
  readonly dnsRecordType: string | null
  readonly intervalSeconds: number
  readonly timeoutSeconds: number
  readonly failureThreshold: number
  readonly enabled: boolean
}

export interface CreateServiceCheckRequest {
  readonly vmid: number
  readonly settings: ServiceCheckSettings
  readonly cluster: string | null
}

export interface ServiceCheckItem {
  readonly id: string
  readonly cluster: string
  readonly vmid: number
  readonly guestName: string | null
  readonly name: string
  readonly kind: ServiceCheckKind
  readonly enabled: boolean
  readonly status: ServiceCheckStatus
  readonly message: string
  readonly checkedAt: string | null
  readonly durationMs: number | null
  readonly certificateExpiresAt: string | null
  readonly settings: ServiceCheckSettings | null
}

export interface ServiceCheckList {
  readonly items: readonly ServiceCheckItem[]
}

export interface ServiceCheckHour {
  readonly start: string
  readonly passed: number
  readonly failed: number
  readonly unknown: number
  readonly averageMs: number | null
}

export interface ServiceCheckChange {
  readonly at: string
  readonly status: ServiceCheckStatus
  readonly message: string
}

export interface ServiceCheckHistory {
  readonly hours: readonly ServiceCheckHour[]
  readonly changes: readonly ServiceCheckChange[]
}
