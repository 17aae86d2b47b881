import type {
  ClusterListing,
  ClusterSettings,
  ConfigurationWarningsView,
  ConnectionTestResponse,
  HealthPage,
  ProbeResponse,
} from '../../contract/rest.gen.ts'
import { ApiError } from '../../lib/http.ts'
import { request, requestVoid } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

/** The server contacts the nodes in turn, each with its own timeout. */
const CONNECT_TIMEOUT_MS = 60_000

export interface ClusterCredentials {
  readonly address: string
  readonly fingerprint?: string
  readonly token: string
}

export interface NewCluster extends ClusterCredentials {
  readonly key: string
  readonly name?: string
}

export interface ClusterUpdate {
  readonly name?: string
  readonly paused?: boolean
  readonly token?: string
  readonly fingerprint?: string
  readonly address?: string
  /** Confirms that this is the same cluster although none of its certificates is known. */
  readonly sameCluster?: boolean
}

export const getClusters = (): Promise<readonly ClusterListing[]> => request('/api/clusters')

export const getClusterHealth = (): Promise<HealthPage> => request('/api/monitor/health')

export const getClusterSettings = (key: string): Promise<ClusterSettings> =>
  request(buildPath('api', 'clusters', key, 'settings'))

export const probeCluster = (address: string): Promise<ProbeResponse> =>
  request('/api/clusters/probe', { method: 'POST', body: { address }, timeoutMs: CONNECT_TIMEOUT_MS })

export const testClusterConnection = (credentials: ClusterCredentials): Promise<ConnectionTestResponse> =>
  request('/api/clusters/test', { method: 'POST', body: credentials, timeoutMs: CONNECT_TIMEOUT_MS })

export const addCluster = (cluster: NewCluster): Promise<ClusterListing> =>
  request('/api/clusters', { method: 'POST', body: cluster, timeoutMs: CONNECT_TIMEOUT_MS })

export const updateCluster = (key: string, change: ClusterUpdate): Promise<ClusterSettings> =>
  request(buildPath('api', 'clusters', key), { method: 'PATCH', body: change, timeoutMs: CONNECT_TIMEOUT_MS })

export const deleteCluster = (key: string): Promise<void> =>
  requestVoid(buildPath('api', 'clusters', key), { method: 'DELETE' })

const DEMO_KEY = 'demo'

/** The demo can also be started by the configuration, under its reserved key. */
export const isDemo = ({ key, origin }: Pick<ClusterListing, 'key' | 'origin'>): boolean =>
  origin === 'demo' || (origin === 'configuration' && key === DEMO_KEY)

/** The demo needs its reserved key to be free. */
export const canStartDemo = (list: readonly ClusterListing[]): boolean =>
  list.every(({ key }) => key !== DEMO_KEY)

/** Deletes the demo. A demo started by the configuration can only be paused. */
export async function stopDemo(): Promise<void> {
  try {
    await deleteCluster(DEMO_KEY)
  } catch (error) {
    if (!(error instanceof ApiError) || error.code !== 'CLUSTER_CONFIGURED') {
      throw error
    }
    await updateCluster(DEMO_KEY, { paused: true })
  }
}

export const startDemo = (scenario: string): Promise<ClusterListing> =>
  request('/api/demo', { method: 'POST', body: { scenario }, timeoutMs: CONNECT_TIMEOUT_MS })

export const getConfigurationWarnings = (): Promise<ConfigurationWarningsView> =>
  request('/api/configuration/warnings')
