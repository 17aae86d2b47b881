import { useMemo } from 'react'
import { useLiveQuery } from '../../events/useLiveQuery.ts'
import { getTaskActors } from './api.ts'

/** The user, schedule or key behind each task that Jarvis started, by UPID. Proxmox knows only the API token. */
export function useTaskActors(): ReadonlyMap<string, string> {
  const { data } = useLiveQuery({
    queryKey: ['taskActors'],
    queryFn: getTaskActors,
    cluster: '',
    refreshOn: ['task.', 'run.'],
  })
  return useMemo(() => new Map(data?.map(({ upid, actor }) => [upid, actor])), [data])
}
