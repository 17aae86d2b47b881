import { useQuery } from '@tanstack/react-query'
import type {
  BackupList,
  DownloadableTemplates,
  GuestConfig,
  MigrationTargets,
  ProvisioningChoices,
  SnapshotView,
} from '../../../contract/rest.gen.ts'
import { request } from '../../../lib/request.ts'
import { buildPath } from '../../../lib/urlPath.ts'

const TIMEOUT_MS = 60_000

/** A dialog must start from current values, so its data is not cached after it closes. */
function useDialogQuery<T>(
  cluster: string,
  collection: string,
  id: string | number | undefined,
  resource: string,
) {
  return useQuery({
    queryKey: ['dialog', cluster, collection, id, resource],
    queryFn: () =>
      request<T>(buildPath('api', 'clusters', cluster, collection, id ?? '', resource), {
        timeoutMs: TIMEOUT_MS,
      }),
    enabled: id !== undefined,
    gcTime: 0,
  })
}

export const useGuestConfig = (cluster: string, vmid: number) =>
  useDialogQuery<GuestConfig>(cluster, 'guests', vmid, 'config')

export const useSnapshots = (cluster: string, vmid: number) =>
  useDialogQuery<readonly SnapshotView[]>(cluster, 'guests', vmid, 'snapshots')

export const useBackups = (cluster: string, vmid: number | undefined) =>
  useDialogQuery<BackupList>(cluster, 'guests', vmid, 'backups')

export const useMigrationTargets = (cluster: string, vmid: number) =>
  useDialogQuery<MigrationTargets>(cluster, 'guests', vmid, 'migration-targets')

export const useProvisioningOptions = (cluster: string, node: string | undefined) =>
  useDialogQuery<ProvisioningChoices>(cluster, 'nodes', node, 'provisioning-options')

export const useDownloadableTemplates = (cluster: string, node: string | undefined) =>
  useDialogQuery<DownloadableTemplates>(cluster, 'nodes', node, 'downloadable-templates')
