import type { ChangeTimelineResponse } from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

export type ChangeTarget = { readonly vmid: number } | { readonly node: string }

/** The server reads the configuration and the task lists from Proxmox. */
const TIMEOUT_MS = 60_000

export const getChanges = (
  cluster: string,
  target: ChangeTarget,
  hours: number,
): Promise<ChangeTimelineResponse> =>
  request(buildPath('api', 'clusters', cluster, 'changes'), {
    query: { ...target, hours, limit: 500 },
    timeoutMs: TIMEOUT_MS,
  })
