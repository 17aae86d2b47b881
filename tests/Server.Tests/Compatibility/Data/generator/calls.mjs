// Saves a data folder with stored calls: schedules of many tools and options, none of which has run, and waiting approvals.
// A later release may have changed or removed these tools and arguments.
import fs from 'node:fs'
import path from 'node:path'
import { api, get, runApproved, signIn, tool } from './api.mjs'
import { readGuestSettings } from './changes.mjs'
import { now, setClock } from './clock.mjs'
import { addCluster } from './clusters.mjs'
import { createJob, step } from './jobs.mjs'
import {
  createDataFolder,
  saveExpected,
  saveFolders,
  startServer,
  startSimulator,
  stop,
} from './programs.mjs'
import { FORMAT, KEYWORD, PROXMOX, PROXMOX_TOKEN, passwords } from './settings.mjs'

const SCHEDULED_CALLS = [
  ['upgrade_container', { guest: 103, security_only: true, replace_snapshots: false }],
  ['safe_update_guest', { guest: 104, apt_only: true, delete_snapshot: true, scheduled_comparison: false }],
  ['safe_update_guest', { guest: 102, rollback: false, replace_snapshots: false }],
  [
    'run_job',
    createJob('Update ci', step('safe_update_guest', { guest: 104 }), step('start_vm', { guest: 105 })),
  ],
  ['expire_safety_snapshots', { older_than_days: 14 }],
  ['backup_guest', { guest: 101 }],
  ['bulk_guests', { action: 'start', selector: { node: 'pve3' } }],
  ['migrate_guest', { guest: 103, target_node: 'pve1', delete_snapshots: true }],
  ['rolling_update', { nodes: ['pve3'], allow_shutdown: true, delete_snapshots: true }],
]
const WAITING_CALLS = [
  ['safe_update_guest', { guest: 104, delete_snapshot: true }],
  ['evacuate_node', { node: 'pve2', delete_snapshots: true }],
]

const output = path.resolve(process.argv[3], 'calls')
createDataFolder()
setClock('2026-06-01T12:00:00Z', 5)
const [server, lab] = await Promise.all([startServer('127.0.0.1'), startSimulator()])
await signIn('admin')
await api('PUT', '/api/keyword', { password: passwords.admin, keyword: KEYWORD })
await api('PUT', '/api/policy', {
  ...(await get('/api/policy')).policy,
  approvalMinutes: 60,
  requestsPerMinute: 30,
})
await addCluster(lab, 'Lab', PROXMOX)

// One hour apart, from 13:00 on.
for (const [index, [name, args]] of SCHEDULED_CALLS.entries()) {
  const schedule = `0 ${13 + index} * * 1`
  await runApproved('create_schedule', {
    tool: name,
    args: { cluster: 'lab', ...args },
    schedule,
    time_zone: 'UTC',
  })
}
const approvals = []
for (const [name, args] of WAITING_CALLS) {
  const requested = await tool(name, { cluster: 'lab', ...args })
  if (!requested.approval) {
    throw new Error(`${name} requested no approval: ${JSON.stringify(requested)}`)
  }
  approvals.push({ id: requested.approval.id, tool: name })
}
const { items: schedules } = await get('/api/schedules')
await stop(server)

fs.mkdirSync(output, { recursive: true })
saveFolders(output)
saveExpected(output, {
  format: FORMAT,
  now: now(),
  password: passwords.admin,
  keyword: KEYWORD,
  proxmox: { address: PROXMOX, token: PROXMOX_TOKEN },
  guestSettings: await readGuestSettings(lab),
  schedules,
  approvals,
})
process.exit(0)
