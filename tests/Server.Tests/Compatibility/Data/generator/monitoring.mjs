// Incidents, runbooks, service checks, investigations, watchers and health check findings.
import { api, get, request, signIn } from './api.mjs'
import { now, until } from './clock.mjs'
import { select } from './select.mjs'
import { HOST, MOCK, MOCK_PORT, SERVER } from './settings.mjs'
import { addFault, callProxmox } from './simulator.mjs'

const customRunbook = `name: restart-on-high-memory
description: Restarts web containers that run out of memory.
trigger:
  alert: memory
  for: 10m
  selector:
    type: container
    tags: [web]
steps:
  - tool: restart_container
    args:
      guest: \${guest}
cooldown: 30m
`

/** The incidents of the lab's open and resolved problems. */
export async function listIncidents() {
  const incidents = []
  for (const state of ['open', 'resolved']) {
    const { items } = await get(`/api/problems?cluster=lab&state=${state}`)
    for (const { incidentId } of items.filter((problem) => problem.incidentId !== null)) {
      incidents.push((await get(`/api/incidents/${incidentId}`)).incident)
    }
  }
  return incidents
}

export function waitForIncident(guest, state) {
  return until(`the incident of guest ${guest} to be ${state}`, async () => {
    const items = await listIncidents()
    return items.find((incident) => incident.target === `guest/${guest}` && incident.state === state)
  })
}

export function waitForAlert(kind, target) {
  return until(`the ${kind} alert of ${target}`, async () => {
    const { items } = await get('/api/alerts?active=true')
    return items.find((alert) => alert.kind === kind && (!target || alert.target === target))
  })
}

/** The HTTP check fails, also against the mock of the tests. The other checks pass. */
export async function addServiceChecks() {
  const checks = [
    [
      100,
      {
        name: 'Web UI',
        kind: 'http',
        target: `${MOCK}/health`,
        expectedText: 'healthy',
        failureThreshold: 2,
      },
    ],
    [100, { name: 'Port', kind: 'tcp', target: HOST, port: MOCK_PORT, timeoutSeconds: 30 }],
    [104, { name: 'SSH', kind: 'systemd', target: 'ssh.service', timeoutSeconds: 30 }],
    [
      101,
      { name: 'Lookup', kind: 'dns', target: HOST, dnsName: 'lab.test', dnsRecordType: 'A', enabled: false },
    ],
  ]
  for (const [vmid, settings] of checks) {
    await api('POST', '/api/service-checks', { cluster: 'lab', vmid, settings })
  }
}

/** Leaves one incident that a runbook resolved, and an open one with a proposal. */
export async function createMonitoringData(simulator) {
  await api('PUT', '/api/monitor/autonomy', { cluster: 'lab', level: 3 })
  await addFault(simulator, 'guest-crash', '103')
  if ((await waitForIncident(103, 'resolved')).attempts.length === 0) {
    throw new Error('The resolved incident has no attempt.')
  }

  await api('PUT', '/api/monitor/autonomy', { cluster: 'lab', level: 2 })
  await api('PUT', '/api/monitor/autonomy', { cluster: 'lab', level: 1, tag: 'web' })
  await api('POST', '/api/custom-runbooks', { yaml: customRunbook })
  await api('PUT', '/api/runbooks/restart-on-high-memory', { cluster: 'lab', enabled: false })
  await api('PUT', '/api/monitor/settings', {
    limits: { 'node-memory': { warning: 81, critical: 93, forMinutes: 7 } },
    targets: {
      'lab node/pve2': { 'node-memory': { warning: 71, critical: 83 } },
      'lab guest/104': { 'guest-disk:/recordings': { ignored: true } },
    },
  })
  await api('POST', '/api/monitor/windows', {
    cluster: 'lab',
    target: 'node/pve3',
    until: now(24),
    reason: 'New disks',
  })
  await api('POST', '/api/monitor/windows', {
    cluster: 'lab',
    target: 'guest/106',
    repeat: { schedule: '0 23 * * 6', timeZone: 'Europe/Berlin', durationMinutes: 240 },
  })
  await api('POST', '/api/monitor/windows', { cluster: 'lab', target: 'guest/105', reason: 'Not in use' })
  await api('POST', '/api/monitor/windows', { cluster: 'demo', target: 'cluster' })
  await addFault(simulator, 'guest-crash', '102')
  const incident = await waitForIncident(102, 'proposed')
  await api('POST', `/api/problems/${incident.id}/acknowledge`)
  await api('POST', `/api/problems/${incident.id}/silence`, { minutes: 600 })
}

/** The automatic investigations ran before a model was added. This one has the model's report. */
export async function investigateWithModel() {
  const { id } = await waitForIncident(102, 'proposed')
  await api('POST', `/api/incidents/${id}/investigation`)
  await until(
    'the report',
    async () => (await get(`/api/incidents/${id}/investigation`)).investigation?.report,
  )
}

export async function acknowledgeAlert() {
  const { id } = await waitForAlert('pbs-unavailable')
  await api('POST', `/api/problems/${id}/acknowledge`, { reason: 'The power supply is on order' })
  await api('POST', `/api/problems/${id}/silence`, { minutes: 900, reason: 'Until the delivery' })
}

/** Leaves an acknowledged problem that was raised under the guest's earlier name. */
export async function renameGuestWithProblem(simulator) {
  const { id } = await waitForAlert('service-down', 'guest/100')
  await api('POST', `/api/problems/${id}/acknowledge`, { reason: 'The shop is moving' })
  await callProxmox(simulator, 'PUT', '/nodes/pve1/qemu/100/config', { name: 'storefront' })
  await until('the new name', async () =>
    (await get(`/api/problems/${id}`)).problem.affected.some(({ name }) => name.includes('storefront')),
  )
}

/** Leaves thresholds with earlier versions. Returns the save of a form that loaded one of them, and its result. */
export async function editThresholds() {
  const path = '/api/monitor/settings'
  const response = await request('GET', path)
  const etag = response.headers.get('etag')
  const { settings } = await response.json()
  const withLimits = (limits) => ({ ...settings, limits: { ...settings.limits, ...limits } })
  const saved = { 'node-memory': { warning: 82, critical: 93, forMinutes: 7 } }
  const unsaved = { 'guest-disk': { warning: 88, critical: 96 } }
  await api('PUT', path, withLimits(saved), { headers: { 'if-match': etag } })
  return { path, etag, body: withLimits(unsaved), merged: { settings: withLimits({ ...saved, ...unsaved }) } }
}

/** Returns the watcher's credential. */
export async function pairWatcher() {
  await signIn('admin')
  const pairing = await api('POST', '/api/watchers', {
    name: 'Attic',
    address: `http://${SERVER}`,
    tokens: {},
  })
  const { credential } = await api('POST', '/api/watchers/pair', { code: pairing.arguments.split(' ')[1] })
  return credential
}

export async function acceptFinding() {
  const finding = await until('a finding', async () => (await get('/api/findings?cluster=lab')).items[0])
  const accepted = await api('POST', `/api/findings/${finding.id}/decide`, {
    state: 'accepted',
    reason: 'Next weekend',
  })
  return select(accepted, ['id', 'kind', 'cluster', 'target', 'state', 'foundAt', 'by', 'reason'])
}
