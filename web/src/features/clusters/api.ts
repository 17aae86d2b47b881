import type {
  ClusterListing,
  ClusterRemoval,
  ClusterSettings,
  ConfigurationWarningsView,
  ConnectionTestResponse,
  HealthPage,
  ProbeResponse,
  SettingFamilyList,
  SettingFamilyRequest,
} from '../../contract/rest.gen.ts'
import { ApiError } from '../../lib/api/http.ts'
import { api } from '../../lib/api/request.ts'
import type { Version, Versioned } from '../../lib/api/versions.ts'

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
  /**
   * Confirms that this is the same cluster although none of its certificates is known. At the unchanged
   * address, the stored token is then sent to the new certificate.
   */
  readonly sameCluster?: boolean
}

export const getClusters = (): Promise<readonly ClusterListing[]> => api.get('/api/clusters')

export const getClusterHealth = (): Promise<HealthPage> => api.get('/api/monitor/health')

export const clusterSettingsQuery = (key: string) => ({
  queryKey: ['clusterSettings', key],
  queryFn: (): Promise<Versioned<ClusterSettings>> =>
    api.getVersioned('/api/clusters/{key}/settings', { path: { key } }),
})

export const probeCluster = (address: string): Promise<ProbeResponse> =>
  api.post('/api/clusters/probe', { body: { address }, timeoutMs: CONNECT_TIMEOUT_MS })

export const testClusterConnection = (credentials: ClusterCredentials): Promise<ConnectionTestResponse> =>
  api.post('/api/clusters/test', { body: credentials, timeoutMs: CONNECT_TIMEOUT_MS })

export const addCluster = (cluster: NewCluster): Promise<ClusterListing> =>
  api.post('/api/clusters', { body: cluster, timeoutMs: CONNECT_TIMEOUT_MS })

/** Pausing needs no version. */
export const updateCluster = (
  key: string,
  change: ClusterUpdate,
  version?: Version,
): Promise<ClusterSettings> =>
  api.patch('/api/clusters/{key}', { path: { key }, body: change, version, timeoutMs: CONNECT_TIMEOUT_MS })

export const getClusterRemoval = (key: string): Promise<ClusterRemoval> =>
  api.get('/api/clusters/{key}/removal', { path: { key } })

export const deleteCluster = (key: string, alsoDelete: readonly string[] = []): Promise<void> =>
  api.delete('/api/clusters/{key}', { path: { key }, query: { alsoDelete } })

export const DEMO_KEY = 'demo'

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
  api.post('/api/demo', { body: { scenario }, timeoutMs: CONNECT_TIMEOUT_MS })

export const getConfigurationWarnings = (): Promise<ConfigurationWarningsView> =>
  api.get('/api/configuration/warnings')

export const getSettingFamilies = (key: string): Promise<SettingFamilyList> =>
  api.get('/api/clusters/{key}/setting-families', { path: { key } })

export const saveSettingFamily = (key: string, body: SettingFamilyRequest): Promise<unknown> =>
  api.put('/api/clusters/{key}/setting-families', { path: { key }, body })
