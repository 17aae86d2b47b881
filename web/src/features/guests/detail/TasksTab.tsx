import { useMemo } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import type { TaskView } from '../../../contract/hubs.gen.ts'
import { TaskList } from '../../activity/tasks/TaskList.tsx'
import { useClusterStore } from '../../clusters/store.ts'
import type { GuestProps } from './guestProps.ts'

/** The deletion of the earlier guest can have started in the same second as the creation of this one. */
function precedes(task: TaskView, since: string): boolean {
  const offset = Date.parse(task.startedAt) - Date.parse(since)
  return offset < 0 || (offset === 0 && task.type.endsWith('destroy'))
}

export function TasksTab({ cluster, guest }: GuestProps) {
  const clusterTasks = useClusterStore(({ clusters }) => clusters[cluster]?.tasks)
  const tasks = useMemo(
    () =>
      [...(clusterTasks?.values() ?? [])]
        .filter((task) => task.target === String(guest.vmid))
        .filter((task) => !guest.vmidSince || !precedes(task, guest.vmidSince))
        .sort((left, right) => right.startedAt.localeCompare(left.startedAt)),
    [clusterTasks, guest.vmid, guest.vmidSince],
  )
  return (
    <Panel title="Tasks" flush>
      <TaskList cluster={cluster} tasks={tasks} />
    </Panel>
  )
}
