import type {
  HostConfigBackupResult,
  HostConfigChanges,
  HostConfigNode,
  HostConfigVersion,
} from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'
import { saveFile } from '../../../lib/browser/saveFile.ts'

/** A backup takes up to a minute, and may have to wait for another one. */
const TIMEOUT_MS = 150_000

export const HOST_CONFIG_NODES_KEY = 'hostConfigNodes'

/** An empty `cluster` means all clusters. */
export const getHostConfigNodes = (cluster: string): Promise<readonly HostConfigNode[]> =>
  api.get('/api/host-config/nodes', { query: { cluster: cluster || null } })

export const backUpHostConfig = (node: HostConfigNode): Promise<HostConfigBackupResult> =>
  api.post('/api/host-config/nodes/{cluster}/{node}', {
    path: { cluster: node.cluster, node: node.node },
    timeoutMs: TIMEOUT_MS,
  })

export const deleteHostConfig = (node: HostConfigNode): Promise<void> =>
  api.delete('/api/host-config/nodes/{cluster}/{node}', {
    path: { cluster: node.cluster, node: node.node },
    timeoutMs: TIMEOUT_MS,
  })

export const getHostConfigChanges = (id: number, against: number | null): Promise<HostConfigChanges> =>
  api.get('/api/host-config/versions/{id}/changes', { path: { id }, query: { against } })

export async function downloadHostConfig({ id, node, createdAt }: HostConfigVersion): Promise<void> {
  const response = await api.send('get', '/api/host-config/versions/{id}/archive', {
    path: { id },
    timeoutMs: TIMEOUT_MS,
  })
  saveFile(`${node}-config-${createdAt.slice(0, 10)}.tar.gz`, await response.blob())
}
