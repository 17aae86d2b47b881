import { useMemo } from 'react'
import { formatBytes, safeRatio } from '../../lib/format.ts'
import { guestPath, storagePath } from '../../lib/paths.ts'
import { TaskList } from '../activity/tasks/TaskList.tsx'
import { useCluster } from '../clusters/store.ts'
import { useDataAvailability } from '../clusters/useDataAvailability.ts'
import { UsageBar } from '../../components/UsageBar.tsx'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { DataUnavailable } from '../../components/DataUnavailable.tsx'

interface Props {
  readonly cluster: string
  readonly node: string
}

const byName = (a: { name: string }, b: { name: string }) =>
  a.name.localeCompare(b.name, 'en', { numeric: true })

export function NodeGuests({ cluster, node }: Props) {
  const guests = useCluster((whole) => whole.guests)
  const { availability: sight, ...why } = useDataAvailability('canSeeGuests')
  const here = useMemo(
    () => [...(guests?.values() ?? [])].filter((guest) => guest.node === node).sort(byName),
    [guests, node],
  )
  return (
    <section className="panel detail-facts" aria-labelledby="guests-here">
      <h2 id="guests-here">Guests here, {here.length}</h2>
      {here.length === 0 && sight !== 'seen' && <DataUnavailable subject="guests" availability={sight} {...why} />}
      {here.length === 0 && sight === 'seen' && <p className="dim">No guest lives on it.</p>}
      <ul className="detail-guests">
        {here.map((guest) => {
          const state = guest.missing ? 'missing' : guest.status
          return (
            <li key={guest.vmid}>
              <a href={guestPath(cluster, guest.vmid)}>
                <StatusIcon {...statusAppearance(state)} label={state} />
                <span className="cut">{guest.name}</span>
                <span className="mono dim">{guest.vmid}</span>
              </a>
            </li>
          )
        })}
      </ul>
    </section>
  )
}

export function NodeStorages({ cluster, node }: Props) {
  const storages = useCluster((whole) => whole.storages)
  const { availability: sight, ...why } = useDataAvailability('canSeeStorage')
  const here = useMemo(
    () => [...(storages?.values() ?? [])].filter((each) => each.shared || each.node === node).sort(byName),
    [storages, node],
  )
  return (
    <section className="panel detail-facts" aria-labelledby="storages-here">
      <h2 id="storages-here">Storage, {here.length}</h2>
      {here.length === 0 && sight !== 'seen' && <DataUnavailable subject="storage" availability={sight} {...why} />}
      <ul className="detail-storages">
        {here.map((storage) => {
          const state = storage.missing ? 'missing' : storage.status
          const known = state === 'available'
          return (
            <li key={storage.id}>
              <a href={storagePath(cluster, storage)}>
                <StatusIcon {...statusAppearance(state)} label={state} />
                <span className="cut">{storage.name}</span>
                <span className="mono dim">{storage.shared ? 'shared' : storage.type}</span>
              </a>
              <UsageBar
                label={`${storage.name} in use`}
                fraction={known ? safeRatio(storage.used, storage.total) : null}
                warningThreshold={0.8}
                criticalThreshold={0.9}
              />
              <span className="mono dim">
                {known ? `${formatBytes(storage.used)} of ${formatBytes(storage.total)}` : state}
              </span>
            </li>
          )
        })}
      </ul>
    </section>
  )
}

export function NodeTasks({ cluster, node }: Props) {
  const tasks = useCluster((whole) => whole.tasks)
  const here = useMemo(
    () =>
      [...(tasks?.values() ?? [])]
        .filter((task) => task.node === node)
        .sort((a, b) => b.startedAt.localeCompare(a.startedAt)),
    [tasks, node],
  )
  return (
    <section className="panel detail-facts" aria-labelledby="tasks-here">
      <h2 id="tasks-here">Tasks here</h2>
      <TaskList cluster={cluster} tasks={here} />
    </section>
  )
}
