import { useCallback, useMemo, useState } from 'react'
import { Select } from '../../../components/forms/Select.tsx'
import { DataUnavailable } from '../../../components/status/DataUnavailable.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { Loading } from '../../../components/status/Notice.tsx'
import { useQueryParams } from '../../../hooks/useQueryParams.ts'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import type { Cluster } from '../../clusters/clusterState.ts'
import { getDataAvailability } from '../../clusters/liveStatus.ts'
import { useScopedClusters } from '../../clusters/useScopedClusters.ts'
import { ActivityPage } from '../ActivityPage.tsx'
import { TaskLogDialog } from './TaskLogDialog.tsx'
import { TaskTable } from './TaskTable.tsx'
import { compareTasks, TASK_STATE_LABELS, type TaskRow, toTaskRow } from './taskRows.ts'
import { useTaskActors } from './useTaskActors.ts'

const STATUS_OPTIONS = [['', 'All statuses'] as const, ...Object.entries(TASK_STATE_LABELS)]

const matchesSearch = ({ title, type, node, user }: TaskRow, search: string) =>
  `${title} ${type} ${node} ${user}`.toLowerCase().includes(search.trim().toLowerCase())

const lacksTaskData = (cluster: Cluster) =>
  cluster.tasks.size === 0 && getDataAvailability(cluster, 'canSeeNodes') !== 'seen'

export default function TasksPage({ cluster }: PageProps) {
  const clusters = useScopedClusters(cluster)
  const [{ upid, status = '' }, updateParams] = useQueryParams()
  const [search, setSearch] = useState('')
  const actors = useTaskActors()
  const tasks = useMemo(
    () =>
      clusters
        .flatMap((state) =>
          [...state.tasks.values()].map((task) => toTaskRow(task, state.key, state, actors)),
        )
        .sort(compareTasks),
    [clusters, actors],
  )
  const rows = useMemo(
    () => tasks.filter((row) => (status === '' || row.state === status) && matchesSearch(row, search)),
    [tasks, status, search],
  )
  const openLog = useCallback((row: TaskRow) => updateParams({ upid: row.upid }), [updateParams])
  const opened = tasks.find((row) => row.upid === upid)
  const logCluster = opened?.cluster ?? (clusters.length === 1 ? clusters[0]?.key : undefined)
  const unavailable = clusters.filter(lacksTaskData)
  const toolbar = (
    <>
      <input
        className="field"
        type="search"
        aria-label="Search tasks"
        placeholder="Search tasks"
        value={search}
        onChange={(event) => setSearch(event.target.value)}
      />
      <Select
        label="Status"
        hideLabel
        value={status}
        options={STATUS_OPTIONS}
        onChange={(value) => updateParams({ status: value })}
      />
    </>
  )
  return (
    <ActivityPage cluster={cluster} tab="Tasks">
      {clusters.length === 0 && <Loading subject="tasks" />}
      {unavailable.map((state) => (
        <TasksUnavailable key={state.key} cluster={state} showName={clusters.length > 1} />
      ))}
      {unavailable.length < clusters.length && (
        <TaskTable
          rows={rows}
          showCluster={clusters.length > 1}
          empty={
            tasks.length > 0 ? (
              'No results'
            ) : (
              <EmptyState title="No recent tasks">
                Proxmox tasks, such as backups and migrations, appear here with their logs.
              </EmptyState>
            )
          }
          toolbar={toolbar}
          onOpenLog={openLog}
        />
      )}
      {upid && logCluster && (
        <TaskLogDialog
          key={upid}
          cluster={logCluster}
          upid={upid}
          task={opened}
          onClose={() => updateParams({ upid: undefined })}
        />
      )}
    </ActivityPage>
  )
}

function TasksUnavailable({ cluster, showName }: { readonly cluster: Cluster; readonly showName: boolean }) {
  const availability = getDataAvailability(cluster, 'canSeeNodes')
  const { name, access } = cluster.header
  if (availability === 'seen') {
    return null
  }
  return (
    <DataUnavailable
      subject={showName ? `tasks in ${name}` : 'tasks'}
      availability={availability}
      missingPrivileges={access?.missing ?? []}
      fixCommands={access?.fixCommands ?? []}
    />
  )
}
