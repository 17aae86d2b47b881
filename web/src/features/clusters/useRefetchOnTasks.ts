import { type QueryKey, useQueryClient } from '@tanstack/react-query'
import { useEffect, useRef } from 'react'
import type { TaskView } from '../../contract/hubs.gen.ts'
import { useClusterStore } from './store.ts'

/** Refetches a query when a matching task starts or ends. An empty `cluster` means all clusters. */
export function useRefetchOnTasks(
  queryKey: QueryKey,
  cluster: string,
  matches: (task: TaskView) => boolean,
): void {
  const client = useQueryClient()
  const latest = useRef({ queryKey, matches })
  useEffect(() => {
    latest.current = { queryKey, matches }
  })
  useEffect(
    () =>
      useClusterStore.subscribe((state, previous) => {
        const changed = Object.values(state.clusters).some(({ key, tasks }) => {
          const before = previous.clusters[key]?.tasks
          if ((cluster !== '' && key !== cluster) || !before || before === tasks) {
            return false
          }
          return [...tasks.values()].some(
            (task) => latest.current.matches(task) && before.get(task.upid)?.state !== task.state,
          )
        })
        if (changed) {
          void client.invalidateQueries({ queryKey: latest.current.queryKey })
        }
      }),
    [client, cluster],
  )
}
