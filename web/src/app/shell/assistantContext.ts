import type { Cluster } from '../../features/clusters/clusterState.ts'
import { capitalize } from '../../lib/format.ts'
import { SHARED_STORAGE_NODE } from '../../lib/routing/paths.ts'
import { matchPath } from '../../lib/routing/urlPath.ts'
import { getScopedPage } from '../routing/scope.ts'

export interface AssistantContext {
  readonly cluster: string
  readonly path: string
  readonly title: string
  readonly vmid?: number
  readonly node?: string
  readonly storage?: string
}

/** Describes the open page, so that the assistant can resolve "this guest", "this node" or "this storage". */
export function getAssistantContext(
  path: string,
  scope: string,
  cluster: Cluster | undefined,
): AssistantContext {
  const [, , , section, name, id] = path.split('/')
  const resource = matchPath('/:name', `/${name ?? ''}`)?.name
  const guest = section === 'guest' ? cluster?.guests.get(Number(resource)) : undefined
  if (guest) {
    return { cluster: scope, path, title: `${guest.name} (${guest.vmid})`, vmid: guest.vmid }
  }
  if ((section === 'node' || section === 'updates') && resource && cluster?.nodes.has(resource)) {
    return { cluster: scope, path, title: resource, node: resource }
  }
  const isShared = resource === SHARED_STORAGE_NODE
  const storage =
    section === 'storage' ? cluster?.storages.get(isShared ? `${id}` : `${resource}/${id}`) : undefined
  if (storage) {
    return {
      cluster: scope,
      path,
      title: storage.name,
      storage: storage.name,
      ...(storage.node && { node: storage.node }),
    }
  }
  return {
    cluster: scope,
    path,
    title: capitalize(getScopedPage(path) ?? (path.split('/')[1] || 'overview')),
  }
}
