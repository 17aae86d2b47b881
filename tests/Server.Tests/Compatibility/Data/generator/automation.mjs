// Schedules, guest updates and rolling updates.
import { api, get, runApproved, signIn } from './api.mjs'
import { until } from './clock.mjs'
import { createJob, step } from './jobs.mjs'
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

/**
 * Leaves a schedule with a selector, which can never run again because its creator was deleted. Returns the token of that
 * account's wall link, which was revoked with it.
 */
export async function createDisownedData() {
  await signIn('admin')
  await api('POST', '/api/users', { name: 'dan', role: 'admin', password: secret('former') })
  await signIn('dan', undefined, secret('former'))
  const args = { cluster: 'lab', selector: { pool: 'prod' } }
  const schedule = { tool: 'safe_update_guest', args, schedule: '0 3 20 * *', time_zone: 'UTC' }
  await runApproved('create_schedule', schedule, { as: 'dan' })
  const wall = await api('POST', '/api/wall', { name: 'Garage' }, { as: 'dan' })
  await api('DELETE', '/api/users/dan')
  return wall.token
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

/** Leaves active schedules that are not due for days. Their arguments are the defaults, unless they name an option. */
export async function createDefaultSchedules() {
  const calls = [
    ['create_scheduled_snapshot', { selector: { pool: 'prod' } }],
    ['safe_update_guest', { guest: 101 }],
    ['safe_update_guest', { guest: 104 }],
    ['rolling_update', { only_if_needed: true, allow_shutdown: true }],
  ]
  for (const [index, [tool, args]] of calls.entries()) {
    const schedule = `0 ${index + 1} * * 0`
    await runApproved('create_schedule', {
      tool,
      args: { cluster: 'lab', ...args },
      schedule,
      time_zone: 'UTC',
    })
  }
  const job = createJob('Start spare', step('start_vm', { guest: 105 }), step('wait_seconds', { seconds: 5 }))
  await runApproved('create_schedule', {
    tool: 'run_job',
    args: job,
    schedule: 'tomorrow at 18:00',
    time_zone: 'UTC',
  })
}

/** Leaves a snapshot schedule and a scheduled job, both paused after a run. Returns their IDs. */
export async function createPausedSchedules() {
  const job = createJob(
    'Snapshot ci',
    step('create_snapshot', { guest: 104 }),
    step('wait_seconds', { seconds: 1 }),
  )
  // A guest with the tag prod would come under the two-person rule, which ends a schedule's approval.
  const calls = { create_snapshot: { cluster: 'lab', guest: 105 }, run_job: job }
  const ids = []
  for (const [tool, args] of Object.entries(calls)) {
    const known = (await get('/api/schedules')).items.map(({ id }) => id)
    await runApproved('create_schedule', { tool, args, schedule: '* * * * *', time_zone: 'UTC' })
    const { id } = (await get('/api/schedules')).items.find((schedule) => !known.includes(schedule.id))
    const getRuns = async () =>
      (await get('/api/schedules/runs')).items.filter((run) => run.scheduleId === id)
    await until('a run', async () => (await getRuns()).some(({ status }) => status === 'succeeded'))
    await api('PATCH', `/api/schedules/${id}`, { paused: true })
    await until('the last run', async () => (await getRuns()).every((run) => run.finishedAt))
    ids.push(id)
  }
  return ids
}
