import { skipToken, useQuery } from '@tanstack/react-query'
import { api } from '../../../lib/api/request.ts'

const TIMEOUT_MS = 60_000

/** A dialog must start from current values, so its data is not cached after it closes. */
function useDialogQuery<Id extends string | number, T>(
  cluster: string,
  resource: string,
  id: Id | undefined,
  load: (id: Id) => Promise<T>,
) {
  return useQuery({
    queryKey: ['dialog', cluster, resource, id],
    queryFn: id === undefined ? skipToken : () => load(id),
    gcTime: 0,
  })
}

export const useGuestConfig = (cluster: string, vmid: number) =>
  useDialogQuery(cluster, 'config', vmid, (vmid) =>
    api.get('/api/clusters/{key}/guests/{vmid}/config', {
      path: { key: cluster, vmid },
      timeoutMs: TIMEOUT_MS,
    }),
  )

export const useSnapshots = (cluster: string, vmid: number | undefined) =>
  useDialogQuery(cluster, 'snapshots', vmid, (vmid) =>
    api.get('/api/clusters/{key}/guests/{vmid}/snapshots', {
      path: { key: cluster, vmid },
      timeoutMs: TIMEOUT_MS,
    }),
  )

export const useBackups = (cluster: string, vmid: number | undefined) =>
  useDialogQuery(cluster, 'backups', vmid, (vmid) =>
    api.get('/api/clusters/{key}/guests/{vmid}/backups', {
      path: { key: cluster, vmid },
      timeoutMs: TIMEOUT_MS,
    }),
  )

export const useMigrationTargets = (cluster: string, vmid: number) =>
  useDialogQuery(cluster, 'migration-targets', vmid, (vmid) =>
    api.get('/api/clusters/{key}/guests/{vmid}/migration-targets', {
      path: { key: cluster, vmid },
      timeoutMs: TIMEOUT_MS,
    }),
  )

export const useProvisioningOptions = (cluster: string, node: string | undefined) =>
  useDialogQuery(cluster, 'provisioning-options', node, (node) =>
    api.get('/api/clusters/{key}/nodes/{node}/provisioning-options', {
      path: { key: cluster, node },
      timeoutMs: TIMEOUT_MS,
    }),
  )

export const useHardwareOptions = (cluster: string, node: string | undefined) =>
  useDialogQuery(cluster, 'hardware-options', node, (node) =>
    api.get('/api/clusters/{key}/nodes/{node}/hardware-options', {
      path: { key: cluster, node },
      timeoutMs: TIMEOUT_MS,
    }),
  )

export const useDownloadableTemplates = (cluster: string, node: string | undefined) =>
  useDialogQuery(cluster, 'downloadable-templates', node, (node) =>
    api.get('/api/clusters/{key}/nodes/{node}/downloadable-templates', {
      path: { key: cluster, node },
      timeoutMs: TIMEOUT_MS,
    }),
  )
