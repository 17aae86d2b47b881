import { createStore } from '../../lib/createStore.ts'

export interface TaskProgressState {
  readonly percent: number | null
  readonly line: string
}

const MAX_TASKS = 200

export const useTaskProgressStore = createStore<{ readonly all: ReadonlyMap<string, TaskProgressState> }>(
  'taskProgress',
  () => ({ all: new Map() }),
)

export const taskProgressKey = (cluster: string, upid: string): string => `${cluster} ${upid}`

export function setTaskProgress(cluster: string, upid: string, progress: TaskProgressState): void {
  const key = taskProgressKey(cluster, upid)
  const next = new Map(useTaskProgressStore.getState().all)
  next.delete(key)
  next.set(key, progress)
  const oldest = next.keys().next().value
  if (next.size > MAX_TASKS && oldest !== undefined) {
    next.delete(oldest)
  }
  useTaskProgressStore.setState({ all: next })
}
