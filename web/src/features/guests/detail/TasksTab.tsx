import { useMemo } from 'react'
import { TaskList } from '../../activity/tasks/TaskList.tsx'
import { useCluster } from '../../clusters/store.ts'
import type { GuestTabProps } from './GuestPage.tsx'

export function TasksTab({ cluster, guest }: GuestTabProps) {
  const tasks = useCluster((whole) => whole.tasks)
  const mine = useMemo(
    () =>
      [...(tasks?.values() ?? [])]
        .filter((task) => task.target === String(guest.vmid))
        .sort((a, b) => b.startedAt.localeCompare(a.startedAt)),
    [tasks, guest.vmid],
  )
  return (
    <section className="panel detail-facts" aria-labelledby="tasks-title">
      <h2 id="tasks-title">Its tasks</h2>
      <TaskList cluster={cluster} tasks={mine} />
    </section>
  )
}
