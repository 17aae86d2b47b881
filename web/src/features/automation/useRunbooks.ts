import { useLiveQuery } from '../events/useLiveQuery.ts'
import { getRunbooks } from '../problems/api.ts'

export const useRunbooks = (cluster: string) =>
  useLiveQuery({
    queryKey: ['runbooks', cluster],
    queryFn: () => getRunbooks(cluster),
    cluster,
    refreshOn: ['incident.', 'monitor.'],
  })
