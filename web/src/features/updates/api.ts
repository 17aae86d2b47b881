import { callReadOnlyTool } from '../actions/readApi.ts'

/** The result of `get_updates`. */
export interface NodeUpdates {
  readonly total: number
  readonly likelySecurity: number
  readonly packages: readonly {
    readonly package: string
    readonly installed: string | null
    readonly available: string | null
    readonly likelySecurity: boolean
  }[]
  readonly notShown: number
}

/** One container in the result of `get_container_updates`. If the counts are null, `why` gives the reason. */
export interface ContainerUpdate {
  readonly vmid: number
  readonly name: string
  readonly total: number | null
  readonly security: number | null
  readonly packages: readonly string[]
  readonly why: string | null
}

export const getNodeUpdates = (cluster: string, node: string): Promise<NodeUpdates> =>
  callReadOnlyTool('get_updates', { cluster, node })

export const getContainerUpdates = (cluster: string, node: string): Promise<readonly ContainerUpdate[]> =>
  callReadOnlyTool<{ readonly containers: readonly ContainerUpdate[] }>('get_container_updates', {
    cluster,
    node,
  }).then(({ containers }) => containers)
