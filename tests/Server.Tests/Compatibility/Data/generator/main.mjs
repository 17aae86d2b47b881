// Writes the data step by step, then saves it with what the release returns for it.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { configureSingleSignOn, createAccounts, createApiKeys, createOAuthGrant } from './accounts.mjs'
import { api, cookies, get, request, signIn, tool } from './api.mjs'
import { createAssistantData } from './assistant.mjs'
import { createSchedules, runUpdates } from './automation.mjs'
import { addBackupServer, backUpHostConfiguration, failBackups, runRestoreDrill } from './backups.mjs'
import { now, setClock, until } from './clock.mjs'
import { addClusters, createConfigurationHistory, recordConsoleSession } from './clusters.mjs'
import { startMock } from './mock.mjs'
import {
  acceptFinding,
  addServiceChecks,
  createMonitoringData,
  investigateWithModel,
  waitForAlert,
  waitForIncident,
} from './monitoring.mjs'
import { configureNotifications } from './notifications.mjs'
import { bin, data, simulatorData, startServer, startSimulator, stop } from './programs.mjs'
import { readBack, readHistory, readOpenAlerts, readProposals } from './readBack.mjs'
import { createSafetyData } from './safety.mjs'
import { addSecondFactors, getTotpCode } from './secondFactors.mjs'
import {
  KEYWORD,
  MOCK,
  MQTT,
  PBS_PORT,
  PROXMOX,
  PROXMOX_TOKEN,
  passwords,
  SMTP_PORT,
  secret,
} from './settings.mjs'
import { createSmartHomeData } from './smartHome.mjs'
import { startSshServer } from './sshServer.mjs'

/** The data format; see docs/development/compatibility.md. */
const FORMAT = 2

const sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex')

const output = path.resolve(process.argv[3])
const received = startMock()
startSshServer()
fs.mkdirSync(data, { mode: 0o700 })
fs.writeFileSync(path.join(data, 'admin-password'), `${passwords.admin}\n`, { mode: 0o600 })

// Listening beyond loopback makes the server create its certificate authority.
setClock('2026-02-01T00:00:00Z', 10)
await stop(await startServer('0.0.0.0'))

// A few hours, four months earlier: the audit log gets a checkpoint, and retention later prunes the event log.
setClock('2026-02-02T00:00:00Z', 500)
let server = await startServer('127.0.0.1')
for (const active of [true, false]) {
  await delay(active ? 0 : 8000)
  await signIn('admin')
  await api('PUT', '/api/monitor/killswitch', { active })
}
await stop(server)

// This run passes midnight, so that metric history is rolled up.
setClock('2026-06-01T23:55:00Z', 10)
const simulator = await startSimulator()
server = await startServer('127.0.0.1')
const wallToken = await createAccounts()
await addClusters(simulator)
await backUpHostConfiguration()
await api('POST', '/api/findings/round')
const apiKeys = await createApiKeys()
const outgoing = await configureNotifications()
outgoing.push(await addBackupServer(simulator))
const secondFactors = await addSecondFactors()
const singleSignOn = await configureSingleSignOn()
await addServiceChecks()
await createConfigurationHistory()
await runRestoreDrill()
await runUpdates()
const schedule = await createSchedules(simulator)
const pastMoment = now()
await recordConsoleSession()
await createMonitoringData(simulator)
await failBackups(simulator)
await waitForIncident(101, 'proposed')
await waitForAlert('service-down', 'guest/100')
await waitForAlert('pbs-unavailable')
outgoing.push(await createAssistantData(received))
await investigateWithModel()
const proposals = await readProposals()
const oauth = await createOAuthGrant()
const picture = await createSmartHomeData()
const finding = await acceptFinding()
const safety = await createSafetyData(apiKeys)
await api('PATCH', '/api/clusters/demo', { paused: true })
await api('PUT', '/api/monitor/killswitch', { active: true })
// Reading host configuration backups needs a recent sign-in.
await signIn('admin')
await stop(server)

// Read after a restart, so that every expected value comes from disk.
server = await startServer('127.0.0.1')
await until('the cluster', async () => (await get('/api/clusters')).some(({ guests }) => guests > 0))
// The kill switch blocks the open incidents. After that, they no longer change.
await waitForIncident(101, 'diagnosing')
await waitForIncident(102, 'diagnosing')
const reads = await readBack(safety.idempotent.auditId, pastMoment)
const history = await readHistory()
const openAlerts = await readOpenAlerts()
const pictureBytes = Buffer.from(await (await request('GET', picture)).arrayBuffer())
const eventRows = (await get('/api/events/verify')).rows
const auditRows = (await get('/api/audit/verify')).rows
const reminders = (await tool('list_reminders', {})).result

fs.rmSync(output, { recursive: true, force: true })
fs.mkdirSync(output, { recursive: true })
execFileSync(path.join(bin, 'Jarvis.Server'), ['backup', path.join(output, 'backup.tar.gz'), '--data', data])
await stop(server)
execFileSync('tar', ['-czf', path.join(output, 'data-folder.tar.gz'), '-C', data, '.'])
execFileSync('tar', ['-czf', path.join(output, 'simulator-certificates.tar.gz'), '-C', simulatorData, '.'])

const keptFiles = [
  'tls/ca.pem',
  ...fs.readdirSync(path.join(data, 'terminals')).map((name) => `terminals/${name}`),
]
const writtenAt = now()
const manifest = {
  format: FORMAT,
  now: writtenAt,
  proxmox: { address: PROXMOX, token: PROXMOX_TOKEN },
  mockAddress: MOCK,
  smtpPort: SMTP_PORT,
  mqttPort: Number(new URL(MQTT).port),
  pbsPort: PBS_PORT,
  passwords,
  secondFactors: { ...secondFactors, totpCode: getTotpCode(secondFactors.totpSecret, writtenAt) },
  singleSignOn,
  oauth,
  schedule,
  openAlerts,
  proposals,
  apiKeys,
  wallToken,
  refreshCookie: cookies.vik.find((cookie) => cookie.startsWith('jarvis_refresh_')),
  keyword: KEYWORD,
  ...safety,
  outgoing,
  sentUnprompted: [secret('broker'), secret('frigate'), secret('heartbeat'), secret('home')],
  picture: { path: picture, sha256: sha256(pictureBytes) },
  files: Object.fromEntries(keptFiles.map((name) => [name, sha256(fs.readFileSync(path.join(data, name)))])),
  eventRows,
  auditRows,
  history,
  reminders,
  finding,
  reads,
}
fs.writeFileSync(path.join(output, 'expected.json'), `${JSON.stringify(manifest, null, 2)}\n`)
process.exit(0)
