import type {
  HostConfigBackupResult,
  HostConfigChanges,
  HostConfigNode,
  HostConfigVersion,
} from '../../../contract/rest.gen.ts'
import { fetchWithAuth, request, requestVoid } from '../../../lib/request.ts'
import { saveFile } from '../../../lib/saveFile.ts'
import { buildPath } from '../../../lib/urlPath.ts'

/** A backup takes up to a minute, and may have to wait for another one. */
const TIMEOUT_MS = 150_000

export const HOST_CONFIG_NODES_KEY = 'hostConfigNodes'

const nodeUrl = ({ cluster, node }: HostConfigNode) => buildPath('api', 'host-config', 'nodes', cluster, node)

/** An empty `cluster` means all clusters. */
export const getHostConfigNodes = (cluster: string): Promise<readonly HostConfigNode[]> =>
  request('/api/host-config/nodes', { query: { cluster: cluster || null } })

export const backUpHostConfig = (node: HostConfigNode): Promise<HostConfigBackupResult> =>
  request(nodeUrl(node), { method: 'POST', timeoutMs: TIMEOUT_MS })

export const deleteHostConfig = (node: HostConfigNode): Promise<void> =>
  requestVoid(nodeUrl(node), { method: 'DELETE', timeoutMs: TIMEOUT_MS })

export const getHostConfigChanges = (id: number, against: number | null): Promise<HostConfigChanges> =>
  request(buildPath('api', 'host-config', 'versions', id, 'changes'), { query: { against } })

export async function downloadHostConfig({ id, node, createdAt }: HostConfigVersion): Promise<void> {
  const response = await fetchWithAuth(buildPath('api', 'host-config', 'versions', id, 'archive'), {
    timeoutMs: TIMEOUT_MS,
  })
  saveFile(`${node}-config-${createdAt.slice(0, 10)}.tar.gz`, await response.blob())
}
