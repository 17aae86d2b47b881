import type { StorageStatus } from './hubs.gen.ts'

export type StorageTrend = 'growing' | 'stable' | 'unknown'

export interface StorageOutlookList {
  readonly items: readonly StorageOutlook[]
}

export interface StorageOutlook {
  readonly id: string
  readonly trend: StorageTrend
  readonly growthBytesPerDay: number | null
  readonly daysUntilFull: number | null
  readonly nodes: readonly StorageNodeStatus[]
}

export interface StorageNodeStatus {
  readonly node: string
  readonly status: StorageStatus
}
