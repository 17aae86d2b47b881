// Schedules, guest updates and rolling updates.
import { api, get, runApproved, signIn } from './api.mjs'
import { until } from './clock.mjs'
import { secret } from './settings.mjs'
import { callProxmox } from './simulator.mjs'

export async function runUpdates() {
  await runApproved('safe_update_guest', { cluster: 'lab', guest: 104 })
  await runApproved('rolling_update', {
    cluster: 'lab',
    nodes: ['pve3'],
    upgrade: false,
    allow_shutdown: true,
  })
}

/** Leaves a schedule with a selector, which can never run again because its creator was deleted. */
export async function createDisownedSchedule() {
  await signIn('admin')
  await api('POST', '/api/users', { name: 'dan', role: 'admin', password: secret('former') })
  await signIn('dan', undefined, secret('former'))
  const args = { cluster: 'lab', selector: { pool: 'prod' } }
  const schedule = { tool: 'safe_update_guest', args, schedule: '0 3 20 * *', time_zone: 'UTC' }
  await runApproved('create_schedule', schedule, { as: 'dan' })
  await api('DELETE', '/api/users/dan')
}

/** Leaves an active schedule that has not run, and a paused one with a run and a snapshot. Returns the paused one. */
export async function createSchedules(simulator) {
  const create = (tool, args, schedule) =>
    runApproved('create_schedule', { tool, args, schedule, time_zone: 'Europe/Berlin' })
  await create('test_restore', { cluster: 'lab', guest: 101 }, '0 4 15 * *')
  await create('create_snapshot', { cluster: 'lab', guest: 103, keep: 1 }, '* * * * *')
  const { id } = await until('a scheduled run', async () =>
    (await get('/api/schedules')).items.find(({ lastRun }) => lastRun?.status === 'succeeded'),
  )
  await api('PATCH', `/api/schedules/${id}`, { paused: true })
  await until('the last run', async () =>
    (await get('/api/schedules/runs')).items.every((run) => run.finishedAt),
  )

  const snapshots = await callProxmox(simulator, 'GET', '/nodes/pve2/lxc/103/snapshot')
  const { name, snaptime } = snapshots.find((snapshot) => snapshot.name.startsWith('auto-'))
  return { id, snapshot: { node: 'pve2', vmid: 103, name, time: snaptime } }
}
