import { ApiError } from '../../lib/api/http.ts'
import { callReadOnlyTool } from '../actions/readApi.ts'
import type { RepairStep } from '../storage/api.ts'

// Tool results are not part of the OpenAPI document, and they can omit null properties.

export interface ToolRows<T> {
  readonly items: readonly T[]
  readonly notShown: number
  /** The sources that could not be read. While there are any, an empty `items` does not mean "none". */
  readonly unread: readonly { readonly source: string; readonly reason: string }[]
}

export interface DiskInfo {
  readonly device: string
  readonly type?: string | null
  readonly model?: string | null
  readonly serial?: string | null
  readonly sizeBytes?: number | null
  readonly usedFor?: string | null
  readonly smartHealth?: string | null
  readonly lifeLeftPercent?: number | null
  /** Null if the SMART attributes could not be read. */
  readonly smartWarnings?: readonly string[] | null
  /** The faults that pools report for the disk. Null if the pools could not be read. */
  readonly poolWarnings?: readonly string[] | null
  /** What the loss of the disk would mean. Null if that could not be read. */
  readonly ifLost?: string | null
}

export interface ZfsPoolInfo {
  readonly name: string
  readonly health?: string | null
  readonly sizeBytes?: number | null
  readonly allocatedBytes?: number | null
  readonly freeBytes?: number | null
  readonly fragmentationPercent?: number | null
  readonly scan?: string | null
  readonly errors?: string | null
  readonly status?: string | null
  readonly action?: string | null
  readonly failedDevices?: readonly string[]
  readonly cause?: string | null
  readonly steps?: readonly RepairStep[]
}

export interface NetworkInfo {
  readonly name: string
  readonly type?: string | null
  readonly active: boolean
  readonly autostart: boolean
  readonly method?: string | null
  readonly address?: string | null
  readonly gateway?: string | null
  readonly address6?: string | null
  readonly gateway6?: string | null
  readonly ports?: string | null
  readonly bondMode?: string | null
  readonly vlanId?: number | null
  readonly vlanOf?: string | null
  readonly vlanAware?: boolean | null
  readonly mtu?: number | null
}

export interface ServiceInfo {
  readonly name: string
  readonly state?: string | null
  readonly activeState?: string | null
  readonly unitState?: string | null
  readonly description?: string | null
}

export interface CephProblem {
  readonly check: string
  readonly severity?: string | null
  readonly message?: string | null
  readonly muted: boolean
}

export interface CephPoolRow {
  readonly name: string
  readonly copies?: number | null
  readonly minCopies?: number | null
  readonly placementGroups?: number | null
  readonly usedBytes?: number | null
  readonly usedFraction?: number | null
}

export interface OsdRow {
  readonly name: string
  readonly node?: string | null
  readonly status?: string | null
  readonly in?: boolean | null
  readonly deviceClass?: string | null
  readonly usedPercent?: number | null
}

export interface CephReport {
  readonly installed: boolean
  readonly health?: string | null
  readonly problems?: readonly CephProblem[]
  readonly osds?: number | null
  readonly osdsUp?: number | null
  readonly osdsIn?: number | null
  readonly monitorsInQuorum?: readonly string[]
  readonly usedBytes?: number | null
  readonly totalBytes?: number | null
  readonly readBytesPerSecond?: number | null
  readonly writeBytesPerSecond?: number | null
  readonly recoveringBytesPerSecond?: number | null
  readonly placementGroupsByState?: Readonly<Record<string, number>>
  readonly pools?: readonly CephPoolRow[]
  readonly shownOsds?: readonly OsdRow[]
}

export async function getToolRows<T>(
  tool: string,
  args: Readonly<Record<string, unknown>>,
): Promise<ToolRows<T>> {
  const result = await callReadOnlyTool<Partial<ToolRows<T>> | string>(tool, args)
  // The gate truncates an oversized result to a string.
  if (typeof result === 'string') {
    throw new ApiError(409, { detail: 'The list is too large to show. Open the node in Proxmox.' })
  }
  return { items: result.items ?? [], notShown: result.notShown ?? 0, unread: result.unread ?? [] }
}
