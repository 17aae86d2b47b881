import { useMemo, useState } from 'react'
import type { TaskView } from '../../../contract/hubs.gen.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { TaskLogDialog } from './TaskLogDialog.tsx'
import { TaskTable } from './TaskTable.tsx'
import { compareTasks, type TaskRow, toTaskRow } from './taskRows.ts'
import { useTaskActors } from './useTaskActors.ts'

/** A table of one cluster's tasks. Each task opens its log. */
export function TaskList({
  cluster,
  tasks,
}: {
  readonly cluster: string
  readonly tasks: readonly TaskView[]
}) {
  const [opened, setOpened] = useState<TaskRow | null>(null)
  const actors = useTaskActors()
  const rows = useMemo(() => {
    // Only names are read from the cluster, so its metric updates need not render the table again.
    const state = useClusterStore.getState().clusters[cluster]
    return tasks.map((task) => toTaskRow(task, cluster, state, actors)).sort(compareTasks)
  }, [cluster, tasks, actors])
  return (
    <>
      <TaskTable rows={rows} onOpenLog={setOpened} />
      {opened && (
        <TaskLogDialog
          cluster={cluster}
          upid={opened.upid}
          task={rows.find(({ upid }) => upid === opened.upid)}
          onClose={() => setOpened(null)}
        />
      )}
    </>
  )
}
