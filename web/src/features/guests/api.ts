import type {
  DependencyReport,
  GuestAddressList,
  GuestSystemInfo,
  PendingGuestConfig,
  ProxmoxLink,
  SnapshotView,
} from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

/** The server forwards these requests to Proxmox. */
const TIMEOUT_MS = 60_000

export const getGuestDependencies = (cluster: string, vmid: number): Promise<DependencyReport> =>
  api.get('/api/clusters/{key}/guests/{vmid}/dependencies', {
    path: { key: cluster, vmid },
    timeoutMs: TIMEOUT_MS,
  })

export const getGuestConfig = (cluster: string, vmid: number): Promise<PendingGuestConfig> =>
  api.get('/api/clusters/{key}/guests/{vmid}/pending', {
    path: { key: cluster, vmid },
    timeoutMs: TIMEOUT_MS,
  })

export const getGuestSystemInfo = (cluster: string, vmid: number): Promise<GuestSystemInfo> =>
  api.get('/api/clusters/{key}/guests/{vmid}/system', { path: { key: cluster, vmid }, timeoutMs: TIMEOUT_MS })

export const getGuestSnapshots = (cluster: string, vmid: number): Promise<readonly SnapshotView[]> =>
  api.get('/api/clusters/{key}/guests/{vmid}/snapshots', {
    path: { key: cluster, vmid },
    timeoutMs: TIMEOUT_MS,
  })

/** Without `vmids`, returns the addresses of all running guests. */
export const getGuestAddresses = (
  cluster: string,
  vmids: readonly number[] | null,
): Promise<GuestAddressList> =>
  api.get('/api/clusters/{key}/guest-addresses', {
    path: { key: cluster },
    query: { vmids: vmids?.join(',') ?? null },
    timeoutMs: TIMEOUT_MS,
  })

export const getProxmoxLink = (cluster: string, vmid: number): Promise<ProxmoxLink> =>
  api.get('/api/clusters/{key}/proxmox-link', { path: { key: cluster }, query: { target: `guest/${vmid}` } })
