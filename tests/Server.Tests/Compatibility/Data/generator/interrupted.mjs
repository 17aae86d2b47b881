// Kills the server while it is working, and saves the data folder with what the release makes of it at the next start.
// This is a data folder of its own, because the kill switch of the main one would end every run.
import fs from 'node:fs'
import path from 'node:path'
import { api, get, runApproved, signIn, startApproved } from './api.mjs'
import { now, setClock, until } from './clock.mjs'
import { addCluster, waitForClusters } from './clusters.mjs'
import { createJob, JOB_FIELDS, startJob, step } from './jobs.mjs'
import { waitForAlert } from './monitoring.mjs'
import { armPowerPlan, POWER_PLAN_FIELDS } from './power.mjs'
import {
  createDataFolder,
  saveBackup,
  saveExpected,
  saveFolders,
  startServer,
  startSimulator,
  stop,
} from './programs.mjs'
import { APPROVAL_FIELDS, createReader } from './readBack.mjs'
import { select } from './select.mjs'
import { FORMAT, KEYWORD, NUT_PORT, PROXMOX, PROXMOX_TOKEN, passwords, SECOND_PROXMOX } from './settings.mjs'
import { addFault, callProxmox } from './simulator.mjs'

const SPEED = 5
const GUEST_UPDATES = '/api/guest-updates?cluster=lab'
const ROLLING_UPDATES = '/api/rolling-updates?cluster=lab'
const POWER = '/api/power?cluster=rack'
const SCHEDULE_RUNS = '/api/schedules/runs'

// A shutdown and a rolling update exclude each other in one cluster.
const simulators = [
  { address: PROXMOX, folder: 'lab' },
  { address: SECOND_PROXMOX, folder: 'rack', nutPort: NUT_PORT },
]
const startPrograms = () => Promise.all([startServer('127.0.0.1'), ...simulators.map(startSimulator)])
const startInBackground = (name, args) =>
  startApproved(name, args, { decisionHeaders: { prefer: 'respond-async' } })
const getCallStatuses = async (chat) =>
  (await get(chat)).lines.flatMap(({ tools }) => tools ?? []).map(({ status }) => status)

/** Leaves a pending approval with a step that is skipped after it. Returns the conversation's path. */
async function startChatRequest() {
  // The two calls do not become a job, because the stopped guest cannot be rebooted.
  const { sessionId } = await api('POST', '/api/chat', { message: 'force stop cache and then reboot files' })
  const chat = `/api/chat/sessions/${sessionId}`
  const statuses = await getCallStatuses(chat)
  if (`${statuses}` !== 'awaitingApproval,refused') {
    throw new Error(`The chat has no skipped step: ${JSON.stringify(await get(chat))}`)
  }
  return chat
}

/** Leaves a run that waits for a locked guest. */
async function startScheduleRun(lab) {
  await addFault(lab, 'stale-lock', '101')
  const due = new Date(now(2 / 60))
  await runApproved('create_schedule', {
    tool: 'create_snapshot',
    args: { cluster: 'lab', guest: 101, keep: 1 },
    schedule: `${due.getUTCMinutes()} ${due.getUTCHours()} * * *`,
    time_zone: 'UTC',
  })
}

/** Leaves HA suspended, the first stage stopped, and the second waiting for a guest that ignores the request. */
async function startShutdown(rack) {
  await addFault(rack, 'guest-hang', '102')
  await startInBackground('shutdown_cluster', { cluster: 'rack' })
  await until('the second stage', async () =>
    (await get(POWER)).sequences[0]?.guests.some(
      ({ vmid, isStopRequested }) => vmid === 102 && isStopRequested,
    ),
  )
}

/** Leaves a node that was drained and does not come back from its reboot, and a node that is still to do. */
async function startRollingUpdate(lab) {
  const args = { cluster: 'lab', nodes: ['pve3', 'pve2'], upgrade: false, allow_shutdown: true }
  await startInBackground('rolling_update', args)
  await until('the reboot', async () => (await get(ROLLING_UPDATES)).items[0]?.nodes[0].rebootRequestedAt)
  // The time of the request is stored before it is sent.
  await until('the node to go down', async () =>
    (await callProxmox(lab, 'GET', '/nodes')).some(
      ({ node, status }) => node === 'pve3' && status !== 'online',
    ),
  )
  await addFault(lab, 'node-off', 'pve3')
}

/** Leaves one guest in its upgrade, and one that is still to do. */
async function startGuestUpdate() {
  await startInBackground('safe_update_guest', { cluster: 'lab', selector: { pool: 'prod' } })
  await until('the upgrade', async () =>
    (await get(GUEST_UPDATES)).items.some(({ step }) => step === 'upgrade'),
  )
}

/** Leaves a job that has changed a guest, is waiting, and has a step to do. Returns its ID. */
function startWaitingJob() {
  const steps = [
    step('update_guest', { guest: 106, memory_mib: 3072 }),
    step('wait_seconds', { seconds: 900 }),
    step('start_container', { guest: 106 }),
  ]
  return startJob({ ...createJob('More memory for files', ...steps), cluster: 'rack' }, 2)
}

const output = path.resolve(process.argv[3], 'interrupted')
createDataFolder()
setClock('2026-06-01T12:00:00Z', SPEED)
const [server, lab, rack] = await startPrograms()
await signIn('admin')
await api('PUT', '/api/keyword', { password: passwords.admin, keyword: KEYWORD })
await api('PUT', '/api/policy', { ...(await get('/api/policy')).policy, approvalMinutes: 60 })
await addCluster(lab, 'Lab', PROXMOX)
const chat = await startChatRequest()
await startScheduleRun(lab)
await addCluster(rack, 'Rack', SECOND_PROXMOX)
await armPowerPlan('rack')
const job = await startWaitingJob()
await startShutdown(rack)
await until('the waiting run', async () => (await get(SCHEDULE_RUNS)).items[0]?.waitingUntil)
await startRollingUpdate(lab)
await startGuestUpdate()
const runs = await get('/api/tools/runs')
await Promise.all([server, lab.process, rack.process].map((program) => stop(program, 'SIGKILL')))
const killedAt = now(1 / 3600)
if (runs.length !== 4) {
  throw new Error(`Four runs should have been in progress: ${JSON.stringify(runs)}`)
}

fs.mkdirSync(output, { recursive: true })
saveFolders(output)
const recoveryKey = saveBackup(output)

// As in the tests, the simulators start in their initial state. The clock is faster, because the job repeats its wait.
setClock(killedAt, 3 * SPEED)
await startPrograms()
await signIn('admin')
await waitForClusters()
await until('the runs to be settled', async () => {
  const settled = await Promise.all(runs.map(({ auditId }) => get(`/api/tools/runs/${auditId}`)))
  return settled.every(({ outcome }) => !['running', 'unknown'].includes(outcome))
})
await until('the scheduled run', async () => (await get(SCHEDULE_RUNS)).items[0].finishedAt)
const alert = await waitForAlert('shutdown-unfinished')

const { reads, read } = createReader()
for (const { auditId } of runs) {
  await read(`/api/tools/runs/${auditId}`, 'auditId outcome')
}
await read(
  GUEST_UPDATES,
  'items. id auditId cluster vmid name startedAt state step snapshot packages message~',
)
await read(
  ROLLING_UPDATES,
  'items. id cluster state requestedBy requesterId startedAt auditIds choices nodes message~',
)
// The job continues, so its later steps get new audit IDs at each restart.
await read(`/api/jobs/${job}`, JOB_FIELDS)
await read(POWER, `${POWER_PLAN_FIELDS} refusal sequences`)
await read(SCHEDULE_RUNS, 'items. id scheduleId dueAt status')
await read('/api/approvals', APPROVAL_FIELDS)
await read(chat, 'id lines. role text~ tools. callId name args status approvalId')
const expectedAlerts = { items: select([alert], ['kind', 'cluster', 'target']) }
reads.push({ user: 'admin', path: '/api/alerts?active=true', expected: expectedAlerts })

saveExpected(output, {
  format: FORMAT,
  now: killedAt,
  password: passwords.admin,
  recoveryKey,
  token: PROXMOX_TOKEN,
  simulators,
  job,
  reads,
})
process.exit(0)
