import { get } from './api.mjs'
import { GUEST_CHANGES } from './changes.mjs'
import { until } from './clock.mjs'
import { CHANGES } from './clusters.mjs'
import { JOB_FIELDS } from './jobs.mjs'
import { listIncidents } from './monitoring.mjs'
import { POWER_PLAN_FIELDS } from './power.mjs'
import { select } from './select.mjs'

export const APPROVAL_FIELDS =
  'state tool tier actor person channel keywordRequired twoPersons plan. arguments summary~'

/** `read` requests a path and adds the named fields of the response, or all of it, to `reads`. */
export function createReader() {
  const reads = []
  async function read(url, fields, user = 'admin') {
    const body = await get(url, user)
    const expected = fields ? select(body, fields.split(' ')) : body
    if (Object.keys(expected.items ?? expected).length === 0) {
      throw new Error(`${url} returned nothing to compare.`)
    }
    reads.push({ user, path: url, expected })
    return body
  }
  return { reads, read }
}

/** What the release itself returns for the stored data. */
export async function readBack(runs, pastMoment, jobIds) {
  const { reads, read } = createReader()
  await read('/api/users', 'name role scope createdAt passwordAt')
  await read('/api/auth/sessions?all=true', 'id user startedAt address agent wall')
  await read('/api/wall', 'id name owner createdAt expiresAt isSuspended')
  await read('/api/recovery-key')
  await read('/api/keys', 'id name owner role ceiling grants scope createdAt expiresAt readsFiles')
  await read('/api/auth/factors', undefined, 'olga')
  await read('/api/auth/factor-policy')
  await read('/api/auth/sign-in-policy')
  await read('/api/oidc', 'settings hasClientSecret')
  await read('/api/oauth/clients')
  await read('/api/oauth/grants')
  await read('/api/setup', 'needsAdmin offered')
  await read('/api/clusters', 'key paused origin')
  await read('/api/clusters/lab/settings', 'key name origin paused endpoints fingerprints tokenId')
  await read(`/api/clusters/lab/at?time=${pastMoment}`, 'cluster quorate nodes guestsByStatus guests')
  await read('/api/clusters/lab/setting-families', 'families. family enabled')
  await read('/api/ssh/hosts', 'cluster node accepted acceptedBy acceptedAt')
  await read('/api/ssh/clusters', 'cluster keySource port addresses user')
  await read(
    '/api/apps/settings',
    'clusters. cluster enabled intervalMinutes selector checkImages logsForViewers',
  )
  await read('/api/apps?cluster=lab', 'items. id cluster vmid name kind image project ports')
  await read('/api/ups/settings')
  await read('/api/power?cluster=lab', POWER_PLAN_FIELDS)
  await read('/api/power/readiness?cluster=lab', 'settings')
  await read('/api/watchers', 'items. id name pairedAt')
  await read('/api/messenger/settings', 'enabled channelId allowRedApprovals botName')
  await read('/api/messenger/links')
  await read('/api/backups/deleted-guests?cluster=lab')
  await read(
    '/api/events?limit=500',
    'items. id at type severity source actor cluster node target summary data correlation',
  )
  // The list is one page, from which a later row would push the oldest.
  const [{ seq }] = (await get('/api/audit?limit=1')).items
  await read(`/api/audit?limit=200&before=${seq + 1}`, 'items')
  for (const { auditId } of runs) {
    await read(
      `/api/tools/runs/${auditId}`,
      'outcome verdict auditId upid verification. state summary. result undo',
    )
  }
  for (const { id } of (await read(GUEST_CHANGES, 'items. id')).items) {
    await read(`${GUEST_CHANGES}/${id}`)
  }
  await read(
    '/api/approvals?all=true',
    `${APPROVAL_FIELDS} id requestedAt expiresAt decidedAt decidedBy reason auditId run why~ ` +
      'undo~ warningDetails. severity blocks changes. what~ before~ after~ targets. text~ effect',
  )
  await read('/api/policy', 'policy by at')
  await read('/api/keyword', 'set')
  await read('/api/monitor/killswitch')
  await read('/api/monitor/settings', 'settings')
  await read('/api/monitor/status', 'clusters. cluster level chosen rules')
  await read('/api/monitor/windows', 'id cluster target from until reason by repeat')
  await read(
    '/api/alerts',
    'items. id kind cluster target raisedAt acknowledgedBy clearedAt silencedUntil problemId evidence. label~ value~ ' +
      'acknowledgeReason silencedBy silenceReason',
  )
  for (const { problemId, kind } of await listLastingAlerts()) {
    const fields = 'problem. id kind target title~ acknowledgedBy acknowledgeReason silencedUntil'
    // The guest of the failing service check was renamed.
    await read(`/api/problems/${problemId}`, kind === 'service-down' ? `${fields} affected. name` : fields)
  }
  const incidentFields =
    'id state kind cluster target node name~ severity summary~ alerts openedAt resolvedAt ' +
    'runbook approval blocked~ proposal. offers. tool arguments description~ ' +
    'attempts. at auditId key outcome~ endedAt evidence. label~ value~'
  for (const { id } of await listIncidents()) {
    await read(`/api/incidents/${id}`, `incident. ${incidentFields} events. type source actor correlation`)
    const investigation = `/api/incidents/${id}/investigation`
    if ((await get(investigation)).investigation) {
      await read(investigation)
    }
  }
  await read('/api/custom-runbooks', 'name yaml updatedAt updatedBy errors steps')
  for (const { id, enabled } of (await read('/api/service-checks', 'items. id cluster vmid settings'))
    .items) {
    if (enabled) {
      await read(`/api/service-checks/${id}/history`, 'changes hours. start')
    }
  }
  await read(
    '/api/schedules',
    'items. id cluster tool args schedule timeZone paused pausedReason~ nextRunAt createdAt createdBy approvedBy',
  )
  await read('/api/schedules/runs')
  for (const id of jobIds) {
    await read(`/api/jobs/${id}`, `${JOB_FIELDS} auditId undo undoneBy`)
  }
  await read('/api/voice/servers', 'speechToText. textToSpeech. address api model voice price hasKey')
  await read('/api/web-search', 'current. engine address hasKey')
  await read('/api/guest-updates?cluster=lab')
  await read('/api/rolling-updates?cluster=lab')
  await read('/api/backups/drills?cluster=lab')
  for (const { key } of (await read('/api/pbs', 'items. key name address')).items) {
    await read(`/api/pbs/${key}/settings`, 'name address fingerprint tokenId mayBeOffline')
  }
  const [{ versions }] = await read('/api/host-config/nodes?cluster=lab', 'cluster node versions')
  await read(`/api/host-config/versions/${versions[0].id}/changes?against=${versions[1].id}`)
  // The other entries come from the simulator's task list.
  const changes = (await get(CHANGES)).entries.filter(({ diff }) => diff)
  const expected = { entries: select(changes, ['id', 'kind', 'vmid', 'settings', 'diff']) }
  reads.push({ user: 'admin', path: CHANGES, expected })
  await read('/api/notifications', 'channels. id kind name values secrets settings pushKey heartbeat. isSet')
  await until('all deliveries', async () =>
    (await get('/api/notifications/deliveries')).every(
      ({ state }) => !['waiting', 'sending'].includes(state),
    ),
  )
  // The list is one page, from which a later delivery would push the oldest.
  const [newest] = await get('/api/notifications/deliveries')
  await read(
    `/api/notifications/deliveries?before=${newest.id + 1}`,
    'id channel at state attempts dueAt path title~ response~',
  )
  await read(
    '/api/models',
    'models. name kind address model contextTokens maxOutputTokens callsTools inputPerMillion outputPerMillion ' +
      'cacheReadPerMillion hasKey dailyTokens provider hideNames allowBackground readsFiles version caps',
  )
  await read('/api/spend', 'dailyCap monthlyCap lines')
  await read('/api/home/settings', 'address settings')
  await read('/api/home/presence')
  await read('/api/cameras/settings', 'nvr rules')
  await read('/api/memory?search=drawer', 'items. id text')
  for (const user of ['admin', 'olga']) {
    await read('/api/memory/export', undefined, user)
    await read('/api/standing-requests', 'items. id kind description~ conversationId expiresAt', user)
    for (const { id } of await read('/api/chat/sessions', undefined, user)) {
      await read(`/api/chat/sessions/${id}`, 'id lines', user)
    }
  }
  return reads
}

/** The last complete samples of a guest, which only history.db can supply at this resolution. */
export async function readHistory() {
  const url = '/api/clusters/lab/metrics/guest/101?range=hour'
  const { times, series } = await get(url)
  const samples = times
    .map((time, index) => ({ time, value: series.cpu[index] }))
    .filter(({ value }) => value !== null)
  return { path: url, series: 'cpu', samples: samples.slice(-8, -3) }
}

/** The alerts whose cause lasts in the tests. The server rebuilds its monitoring state from them. */
async function listLastingAlerts() {
  const kinds = ['backup-failed', 'guest-crashed', 'service-down', 'pbs-unavailable']
  return (await get('/api/alerts?active=true')).items.filter(({ kind }) => kinds.includes(kind))
}

export async function readOpenAlerts() {
  return select(await listLastingAlerts(), ['id', 'kind', 'cluster', 'target', 'severity', 'raisedAt'])
}

/** The incidents that propose a fix while the kill switch is off. */
export async function readProposals() {
  const incidents = (await listIncidents()).filter(({ state }) => state === 'proposed')
  return select(incidents, ['id', 'state', 'alerts', 'proposal.', 'tool', 'arguments'])
}
