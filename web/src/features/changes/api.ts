import type { ChangeTimelineResponse } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

export type ChangeTarget = { readonly vmid: number } | { readonly node: string }

/** The server reads the configuration and the task lists from Proxmox. */
const TIMEOUT_MS = 60_000

export const getChanges = (
  cluster: string,
  target: ChangeTarget,
  hours: number,
): Promise<ChangeTimelineResponse> =>
  api.get('/api/clusters/{key}/changes', {
    path: { key: cluster },
    query: { ...target, hours, limit: 500 },
    timeoutMs: TIMEOUT_MS,
  })
