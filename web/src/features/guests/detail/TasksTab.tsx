import { useMemo } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { TaskList } from '../../activity/tasks/TaskList.tsx'
import { useClusterStore } from '../../clusters/store.ts'
import type { GuestProps } from './guestProps.ts'

export function TasksTab({ cluster, guest }: GuestProps) {
  const clusterTasks = useClusterStore(({ clusters }) => clusters[cluster]?.tasks)
  const tasks = useMemo(
    () =>
      [...(clusterTasks?.values() ?? [])]
        .filter((task) => task.target === String(guest.vmid))
        .filter((task) => !guest.vmidSince || Date.parse(task.startedAt) >= Date.parse(guest.vmidSince))
        .sort((left, right) => right.startedAt.localeCompare(left.startedAt)),
    [clusterTasks, guest.vmid, guest.vmidSince],
  )
  return (
    <Panel title="Tasks" flush>
      <TaskList cluster={cluster} tasks={tasks} />
    </Panel>
  )
}
