import type { SshClusterView, SshHostView, SshSetupRequest } from '../../contract/rest.gen.ts'
import { api, confirmingApi } from '../../lib/api/request.ts'
import type { Version } from '../../lib/api/versions.ts'

/** Covers two connection attempts of ten seconds each. */
const CONNECT_TIMEOUT_MS = 40_000

export const getSshHosts = (): Promise<readonly SshHostView[]> => api.get('/api/ssh/hosts')

export const testSshHost = (host: SshHostView): Promise<SshHostView> =>
  api.post('/api/ssh/hosts/{cluster}/{node}/test', {
    path: { cluster: host.cluster, node: host.node },
    timeoutMs: CONNECT_TIMEOUT_MS,
  })

export const acceptHostKey = (host: SshHostView, fingerprint: string): Promise<SshHostView> =>
  api.post('/api/ssh/hosts/{cluster}/{node}/accept', {
    path: { cluster: host.cluster, node: host.node },
    body: { fingerprint },
    timeoutMs: CONNECT_TIMEOUT_MS,
  })

export const getSshClusters = (): Promise<readonly SshClusterView[]> => api.get('/api/ssh/clusters')

export const generateSshKey = ({ cluster, version }: SshClusterView): Promise<SshClusterView> =>
  api.put('/api/ssh/clusters/{cluster}', { path: { cluster }, body: {}, version })

export const saveSshAddresses = (
  cluster: string,
  body: SshSetupRequest,
  version: Version,
): Promise<SshClusterView> =>
  confirmingApi('change the SSH access').put('/api/ssh/clusters/{cluster}', {
    path: { cluster },
    body,
    version,
  })

export const turnOffSsh = (cluster: string): Promise<SshClusterView> =>
  api.delete('/api/ssh/clusters/{cluster}', { path: { cluster } })
