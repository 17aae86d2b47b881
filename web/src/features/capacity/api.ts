import { queryOptions } from '@tanstack/react-query'
import type { StorageOutlook } from '../../contract/rest.gen.ts'
import { callReadOnlyTool } from '../actions/readApi.ts'

// Tool results are not part of the OpenAPI document, and they can omit null properties.

export interface Forecast {
  readonly trend: StorageOutlook['trend']
  readonly daysUntilFull?: number | null
}

export interface NodeAllocation extends Forecast {
  readonly node: string
  readonly cpus?: number | null
  readonly allocatedCpus?: number | null
  readonly memoryBytes?: number | null
  readonly allocatedMemoryBytes?: number | null
  readonly stoppedMemoryBytes?: number | null
  readonly availableMemoryBytes?: number | null
}

export interface StorageAllocation extends Forecast {
  readonly id: string
  readonly totalBytes?: number | null
  readonly usedBytes?: number | null
  readonly allocatedBytes?: number | null
}

interface CapacityReport {
  readonly nodes: readonly NodeAllocation[]
  readonly storages: readonly StorageAllocation[]
}

export interface GuestSize {
  readonly memory_mib: number
  readonly cores?: number
  readonly disk_gib?: number
  readonly container: boolean
}

export interface NodeFit {
  readonly node: string
  readonly fits?: boolean | null
  readonly availableMemoryBytes?: number | null
  readonly storage?: string | null
  readonly problems: readonly string[]
  readonly warnings: readonly string[]
}

export interface GuestRightsizing {
  readonly vmid: number
  readonly name: string
  readonly idle: boolean
  readonly cpus: number
  readonly peakCpuFraction: number
  readonly suggestedCpus?: number | null
  readonly memoryBytes: number
  readonly peakMemoryBytes: number
  readonly suggestedMemoryBytes?: number | null
}

interface RightsizingReport {
  readonly items: readonly GuestRightsizing[]
  readonly notShown: number
  readonly checked: number
  readonly withoutHistory: number
}

const toolQuery = <T>(tool: string, cluster: string) =>
  queryOptions({
    queryKey: ['capacity', cluster, tool],
    queryFn: () => callReadOnlyTool<T>(tool, { cluster }),
  })

export const capacityQuery = (cluster: string) => toolQuery<CapacityReport>('get_capacity', cluster)

export const rightsizingQuery = (cluster: string) => toolQuery<RightsizingReport>('get_rightsizing', cluster)

export const findPlacement = (cluster: string, size: GuestSize) =>
  callReadOnlyTool<{ readonly items: readonly NodeFit[] }>('find_guest_placement', { cluster, ...size })
