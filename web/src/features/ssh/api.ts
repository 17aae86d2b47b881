import type { SshClusterView, SshHostView, SshSetupRequest } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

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

export const setUpSsh = (cluster: string, body: SshSetupRequest): Promise<SshClusterView> =>
  api.put('/api/ssh/clusters/{cluster}', { path: { cluster }, body })

export const turnOffSsh = (cluster: string): Promise<SshClusterView> =>
  api.delete('/api/ssh/clusters/{cluster}', { path: { cluster } })
