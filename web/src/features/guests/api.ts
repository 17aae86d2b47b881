import type {
  GuestAddressList,
  GuestSystemInfo,
  PendingGuestConfig,
  ProxmoxLink,
  SnapshotView,
} from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

/** The server forwards these requests to Proxmox. */
const TIMEOUT_MS = 60_000

const getGuestResource = <T>(cluster: string, vmid: number, resource: string): Promise<T> =>
  request(buildPath('api', 'clusters', cluster, 'guests', vmid, resource), { timeoutMs: TIMEOUT_MS })

export const getGuestConfig = (cluster: string, vmid: number): Promise<PendingGuestConfig> =>
  getGuestResource(cluster, vmid, 'pending')

export const getGuestSystemInfo = (cluster: string, vmid: number): Promise<GuestSystemInfo> =>
  getGuestResource(cluster, vmid, 'system')

export const getGuestSnapshots = (cluster: string, vmid: number): Promise<readonly SnapshotView[]> =>
  getGuestResource(cluster, vmid, 'snapshots')

/** Without `vmids`, returns the addresses of all running guests. */
export const getGuestAddresses = (
  cluster: string,
  vmids: readonly number[] | null,
): Promise<GuestAddressList> =>
  request(buildPath('api', 'clusters', cluster, 'guest-addresses'), {
    query: { vmids: vmids?.join(',') ?? null },
    timeoutMs: TIMEOUT_MS,
  })

export const getProxmoxLink = (cluster: string, vmid: number): Promise<ProxmoxLink> =>
  request(buildPath('api', 'clusters', cluster, 'proxmox-link'), { query: { target: `guest/${vmid}` } })
