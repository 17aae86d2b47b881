import { keepPreviousData, useQuery } from '@tanstack/react-query'
import type { ToolCallRequest } from '../../actions/api.ts'
import { callReadOnlyTool } from '../../actions/readApi.ts'

interface Guest {
  readonly vmid: number
  readonly name: string | null
}

export interface PlannedGuest extends Guest {
  readonly type: 'vm' | 'container'
  readonly node: string
  readonly backupAt: string | null
  readonly warnings: readonly string[]
}

export interface LeftOutGuest extends Guest {
  readonly type: 'vm' | 'container' | null
  readonly reason: string
}

/** The result of `plan_guest_restores`. */
export interface RestorePlan {
  readonly title: string
  readonly steps: readonly ToolCallRequest[]
  readonly guests: readonly PlannedGuest[]
  readonly remaining: readonly PlannedGuest[]
  readonly leftOut: readonly LeftOutGuest[]
  readonly warnings: readonly string[]
  readonly unread: readonly { readonly source: string; readonly reason: string }[]
}

export interface RestoreChoices {
  /** Undefined for all guests that do not exist. */
  readonly guests?: readonly number[] | undefined
  readonly node?: string | undefined
  readonly storage?: string | undefined
  readonly start?: true | undefined
}

export const useRestorePlan = (cluster: string, choices: RestoreChoices) =>
  useQuery({
    queryKey: ['restorePlan', cluster, choices],
    queryFn: () => callReadOnlyTool<RestorePlan>('plan_guest_restores', { ...choices, cluster }),
    enabled: choices.guests?.length !== 0,
    placeholderData: keepPreviousData,
    gcTime: 0,
  })
