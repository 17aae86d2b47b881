import { getEvents } from './api.ts'
import { useLiveQuery } from './useLiveQuery.ts'

/** When the target last changed to this state, if that is its latest event. */
export function useStateChangedAt(cluster: string, target: string, state: string): string | null {
  const type = target.split('/')[0] ?? ''
  const { data } = useLiveQuery({
    queryKey: ['stateEvents', cluster, target],
    queryFn: () => getEvents(cluster, null, null, { type, target }),
    cluster,
    refreshOn: [`${type}.`],
  })
  const latest = data?.items[0]
  return latest?.type === `${type}.${state}` ? latest.at : null
}
