import { useClusterStore } from '../../clusters/store.ts'
import { TaskLogDialog } from './TaskLogDialog.tsx'
import { toTaskRow } from './taskRows.ts'
import { useTaskActors } from './useTaskActors.ts'
import './task-list.css'

interface Props {
  readonly cluster: string
  readonly upid: string
  readonly onClose: () => void
}

/** The log dialog of a task that is known only by its ID. */
export default function TaskLog({ cluster, upid, onClose }: Props) {
  const task = useClusterStore(({ clusters }) => clusters[cluster]?.tasks.get(upid))
  const actors = useTaskActors()
  const row = task && toTaskRow(task, cluster, useClusterStore.getState().clusters[cluster], actors)
  return <TaskLogDialog cluster={cluster} upid={upid} task={row} onClose={onClose} />
}
