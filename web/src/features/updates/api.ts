import { queryOptions } from '@tanstack/react-query'
import type { EventPageView } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import { limitConcurrency } from '../../lib/async/limitConcurrency.ts'
import { callReadOnlyTool } from '../actions/readApi.ts'

const MAX_UPGRADE_EVENTS = 100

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

  /** Why an empty list does not mean that the node is up to date. */
  readonly unknownBecause?: string | null
}

/** A large cluster must not take all of the browser's connections. */
const inTurn = limitConcurrency(3)

export const nodeUpdatesQuery = (cluster: string, node: string) =>
  queryOptions({
    queryKey: ['nodeUpdates', cluster, node],
    queryFn: ({ signal }) =>
      inTurn(() => callReadOnlyTool<NodeUpdates>('get_updates', { cluster, node }), signal),
  })

/** The upgrades of nodes and containers, newest first. */
export const getUpgradeEvents = (cluster: string): Promise<EventPageView> =>
  api.get('/api/events', { query: { cluster, type: 'packages', limit: MAX_UPGRADE_EVENTS } })
