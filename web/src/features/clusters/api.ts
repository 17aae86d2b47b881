import type {
  ClusterListing,
  ClusterSettings,
  ConnectionTestResponse,
  ProbeResponse,
} from '../../contract/rest.gen.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { ApiError } from '../../lib/http.ts'
import { requestVoid, request } from '../../lib/request.ts'

/** The server asks every node in turn and gives each its own time. */
const PATIENCE = 60_000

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
  /** Says so of a cluster none of whose certificates is known. */
  readonly sameCluster?: boolean
}

export const getClusters = (): Promise<readonly ClusterListing[]> => request('/api/clusters')

export const getClusterSettings = (key: string): Promise<ClusterSettings> =>
  request(buildPath('api', 'clusters', key, 'settings'))

export const probeCluster = (address: string): Promise<ProbeResponse> =>
  request('/api/clusters/probe', { method: 'POST', body: { address }, timeoutMs: PATIENCE })

export const testClusterConnection = (access: ClusterCredentials): Promise<ConnectionTestResponse> =>
  request('/api/clusters/test', { method: 'POST', body: access, timeoutMs: PATIENCE })

export const addCluster = (cluster: NewCluster): Promise<ClusterListing> =>
  request('/api/clusters', { method: 'POST', body: cluster, timeoutMs: PATIENCE })

export const updateCluster = (key: string, change: ClusterUpdate): Promise<ClusterSettings> =>
  request(buildPath('api', 'clusters', key), { method: 'PATCH', body: change, timeoutMs: PATIENCE })

export const deleteCluster = (key: string): Promise<void> =>
  requestVoid(buildPath('api', 'clusters', key), { method: 'DELETE' })

const DEMO = 'demo'

/** The configuration may have started it as well, under the key that is its own. */
export const isDemo = ({ key, origin }: Pick<ClusterListing, 'key' | 'origin'>): boolean =>
  origin === 'demo' || (origin === 'configuration' && key === DEMO)

/** There can be one, and nothing else under its key. */
export const canStartDemo = (list: readonly ClusterListing[]): boolean =>
  list.every(({ key }) => key !== DEMO)

/** One that the configuration started can only be put aside. */
export async function stopDemo(): Promise<void> {
  try {
    await deleteCluster(DEMO)
  } catch (problem) {
    if (!(problem instanceof ApiError) || problem.code !== 'CLUSTER_CONFIGURED') {
      throw problem
    }
    await updateCluster(DEMO, { paused: true })
  }
}

export const startDemo = (scenario: string): Promise<ClusterListing> =>
  request('/api/demo', { method: 'POST', body: { scenario }, timeoutMs: PATIENCE })
