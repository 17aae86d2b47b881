import type { ClusterView } from '../../src/contract/hubs.gen.ts'
import rows from './pageRoutes.json' with { type: 'json' }
import type { Server } from './stack.ts'

export interface PageRoute {
  readonly name: string
  readonly path: string
  /** Who opens the page. A `newcomer` visits a server without accounts. */
  readonly as: string
}

/** A path for every page. pageRoutes.test.ts checks the list against the router. */
export const pageRoutes: readonly PageRoute[] = rows

/** Returns a function that fills a path’s placeholders with names from the cluster. */
export async function createPathResolver(server: Server, cluster: string): Promise<(path: string) => string> {
  const { guests, storages } = await server.api<ClusterView>(`/api/clusters/${cluster}`)
  const storage = storages.find(({ shared }) => !shared)
  const names: Record<string, string> = {
    cluster,
    node: storage?.node ?? '',
    storage: storage?.name ?? '',
    vmid: String(guests.find(({ status, type }) => status === 'running' && type === 'vm')?.vmid ?? ''),
  }
  return (path) => path.replaceAll(/\{(\w+)\}/g, (_, name) => names[name] ?? '')
}
