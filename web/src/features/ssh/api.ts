import type { SshClusterView, SshHostView, SshSetupRequest } from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

/** Covers two connection attempts of ten seconds each. */
const CONNECT_TIMEOUT_MS = 40_000

const hostActionPath = ({ cluster, node }: SshHostView, action: string) =>
  buildPath('api', 'ssh', 'hosts', cluster, node, action)

export const getSshHosts = (): Promise<readonly SshHostView[]> => request('/api/ssh/hosts')

export const testSshHost = (host: SshHostView): Promise<SshHostView> =>
  request(hostActionPath(host, 'test'), { method: 'POST', timeoutMs: CONNECT_TIMEOUT_MS })

export const acceptHostKey = (host: SshHostView, fingerprint: string): Promise<SshHostView> =>
  request(hostActionPath(host, 'accept'), {
    method: 'POST',
    body: { fingerprint },
    timeoutMs: CONNECT_TIMEOUT_MS,
  })

export const getSshClusters = (): Promise<readonly SshClusterView[]> => request('/api/ssh/clusters')

export const setUpSsh = (cluster: string, body: Partial<SshSetupRequest>): Promise<SshClusterView> =>
  request(buildPath('api', 'ssh', 'clusters', cluster), { method: 'PUT', body })

export const turnOffSsh = (cluster: string): Promise<SshClusterView> =>
  request(buildPath('api', 'ssh', 'clusters', cluster), { method: 'DELETE' })
