// Writes the data step by step, then saves it with what the release returns for it.
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import {
  configureSingleSignOn,
  createAccounts,
  createApiKeys,
  createOAuthGrant,
  storeRecoveryKey,
} from './accounts.mjs'
import { api, cookies, get, request, signIn, tool } from './api.mjs'
import { addUnusedModels, chatInTelegram, createAssistantData, createStandingRequests } from './assistant.mjs'
import {
  createDefaultSchedules,
  createDisownedData,
  createPausedSchedules,
  createSchedules,
  runUpdates,
} from './automation.mjs'
import {
  addBackupServer,
  backUpHostConfiguration,
  deleteGuests,
  failBackups,
  runRestoreDrill,
} from './backups.mjs'
import { changeGuestFiles, changePool, readGuestSettings, replaceNotes } from './changes.mjs'
import { now, setClock, until } from './clock.mjs'
import {
  addClusters,
  createConfigurationHistory,
  discoverApps,
  recordConsoleSession,
  setUpSsh,
} from './clusters.mjs'
import { addConnections } from './connections.mjs'
import { runJobs } from './jobs.mjs'
import { startMock } from './mock.mjs'
import {
  acceptFinding,
  acknowledgeAlert,
  addServiceChecks,
  createMonitoringData,
  editThresholds,
  investigateWithModel,
  pairWatcher,
  renameGuestWithProblem,
  waitForIncident,
} from './monitoring.mjs'
import { configureNotifications } from './notifications.mjs'
import { armPowerPlan } from './power.mjs'
import {
  createDataFolder,
  data,
  saveBackup,
  saveExpected,
  saveFolders,
  startServer,
  startSimulator,
  stop,
} from './programs.mjs'
import { readBack, readHistory, readOpenAlerts, readProposals } from './readBack.mjs'
import { createSafetyData } from './safety.mjs'
import { addSecondFactors, getTotpCode } from './secondFactors.mjs'
import {
  FORMAT,
  KEYWORD,
  MOCK,
  MQTT,
  NUT_PORT,
  PBS_PORT,
  PROXMOX,
  PROXMOX_TOKEN,
  passwords,
  SMTP_PORT,
  secret,
} from './settings.mjs'
import { createSmartHomeData } from './smartHome.mjs'
import { startSshServer } from './sshServer.mjs'

const sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex')

const output = path.resolve(process.argv[3])
const received = startMock()
const sshSettings = startSshServer()
createDataFolder()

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
const simulator = await startSimulator({ nutPort: NUT_PORT })
server = await startServer('127.0.0.1', sshSettings)
await signIn('admin')
await addClusters(simulator)
const wallToken = await createAccounts()
await backUpHostConfiguration()
// The server refuses a health check while its own is running.
await until('a health check', () => request('POST', '/api/findings/round').catch(() => null))
const apiKeys = await createApiKeys()
const outgoing = await configureNotifications()
outgoing.push(await addBackupServer(simulator))
const secondFactors = await addSecondFactors()
const singleSignOn = await configureSingleSignOn()
await setUpSsh()
await armPowerPlan('lab')
await discoverApps()
const formerAdminWallToken = await createDisownedData()
const reusedVmid = await deleteGuests(simulator)
await chatInTelegram()
await addServiceChecks()
await createConfigurationHistory()
await runRestoreDrill()
await runUpdates()
const schedule = await createSchedules(simulator)
await createDefaultSchedules()
const pausedSchedules = await createPausedSchedules()
const jobs = await runJobs(simulator)
const guestChanges = await changeGuestFiles()
const poolChange = await changePool(simulator)
const notesChange = await replaceNotes(simulator)
const standingRequest = await createStandingRequests()
const pastMoment = now()
await recordConsoleSession()
await createMonitoringData(simulator)
await failBackups(simulator)
await waitForIncident(101, 'proposed')
await renameGuestWithProblem(simulator)
const outdatedForm = await editThresholds()
await acknowledgeAlert()
outgoing.push(await createAssistantData(received))
await investigateWithModel()
outgoing.push(...(await addConnections()))
const proposals = await readProposals()
const oauth = await createOAuthGrant()
const picture = await createSmartHomeData()
const finding = await acceptFinding()
const watcherCredential = await pairWatcher()
const safety = await createSafetyData(apiKeys)
await addUnusedModels()
await storeRecoveryKey()
await api('PATCH', '/api/clusters/demo', { paused: true })
await api('PUT', '/api/monitor/killswitch', { active: true })
// Reading host configuration backups needs a recent sign-in.
await signIn('admin')
await api('PUT', '/api/auth/sign-in-policy', { requireRecentSignIn: false })
await stop(server)

// Read after a restart, so that every expected value comes from disk.
server = await startServer('127.0.0.1', sshSettings)
await until('the cluster', async () => (await get('/api/clusters')).some(({ guests }) => guests > 0))
// The kill switch blocks the open incidents. After that, they no longer change.
await waitForIncident(101, 'diagnosing')
await waitForIncident(102, 'diagnosing')
const reads = await readBack([safety.idempotent, poolChange, notesChange], pastMoment, jobs.ids)
const guestSettings = await readGuestSettings(simulator)
const history = await readHistory()
const openAlerts = await readOpenAlerts()
const pictureBytes = Buffer.from(await (await request('GET', picture)).arrayBuffer())
const eventRows = (await get('/api/events/verify')).rows
const auditRows = (await get('/api/audit/verify')).rows
const reminders = (await tool('list_reminders', {})).result

fs.mkdirSync(output, { recursive: true })
const recoveryKey = saveBackup(output)
await stop(server)
saveFolders(output)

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
  nutPort: NUT_PORT,
  guestSettings,
  passwords,
  recoveryKey,
  secondFactors: { ...secondFactors, totpCode: getTotpCode(secondFactors.totpSecret, writtenAt) },
  singleSignOn,
  oauth,
  schedule,
  pausedSchedules,
  undoableJob: jobs.undoable,
  guestChanges,
  poolChange,
  notesChange,
  reusedVmid,
  outdatedForm,
  standingRequest,
  openAlerts,
  proposals,
  apiKeys,
  wallToken,
  formerAdminWallToken,
  watcherCredential,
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
saveExpected(output, manifest)
process.exit(0)
