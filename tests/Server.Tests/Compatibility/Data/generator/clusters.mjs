// Clusters, a console recording and configuration history.
import { once } from 'node:events'
import { accessTokens, api, get, runApproved } from './api.mjs'
import { until } from './clock.mjs'
import { HOST, PROXMOX, PROXMOX_TOKEN, SERVER, SSH_PORT } from './settings.mjs'

export const waitForClusters = () =>
  until('all clusters', async () => (await get('/api/clusters')).every(({ guests }) => guests > 0))

export async function addCluster(simulator, name, address) {
  const cluster = { key: name.toLowerCase(), name, address: `https://${address}`, token: PROXMOX_TOKEN }
  await api('POST', '/api/clusters', { ...cluster, fingerprint: simulator.fingerprints.pve1 })
  await waitForClusters()
}

export async function addClusters(simulator) {
  await addCluster(simulator, 'Lab', PROXMOX)
  await api('POST', '/api/demo', { scenario: 'three-nodes' })
  await waitForClusters()
  const host = await api('POST', '/api/ssh/hosts/lab/pve1/test')
  await api('POST', '/api/ssh/hosts/lab/pve1/accept', {
    fingerprint: (host.offered ?? host.accepted).fingerprint,
  })
}

/** Leaves a generated key. The nodes do not have it, so only the node in the settings is used. */
export async function setUpSsh() {
  await api('PUT', '/api/ssh/clusters/lab', { port: SSH_PORT, addresses: { pve2: HOST, pve3: HOST } })
}

export async function discoverApps() {
  const settings = { enabled: true, intervalMinutes: 60, selector: { pool: 'prod' }, checkImages: false }
  await api('PUT', '/api/apps/settings', { cluster: 'lab', ...settings, logsForViewers: true })
  await until('the apps', async () =>
    (await get('/api/apps?cluster=lab')).items.some(({ vmid }) => vmid === 100),
  )
}

export async function recordConsoleSession() {
  const socket = new WebSocket(`ws://${SERVER}/hubs/terminal`, {
    headers: { authorization: `Bearer ${accessTokens.admin}` },
  })
  const send = (message) => socket.send(`${JSON.stringify(message)}\x1e`)
  let received = ''
  socket.onmessage = (event) => {
    received += event.data
  }
  await once(socket, 'open')
  const { guests } = await get('/api/clusters/lab')
  const container = guests.find(({ type, status }) => type !== 'vm' && status === 'running')
  send({ protocol: 'json', version: 1 })
  send({ type: 1, target: 'Start', arguments: ['lab', `console/${container.vmid}`, 80, 24] })
  await until('console output', () => received.includes('"Output"'))
  send({ type: 1, invocationId: '1', target: 'Stop', arguments: [] })
  await until('the console to close', () => received.includes('"invocationId":"1"'))
  socket.close()
}

export const CHANGES = '/api/clusters/lab/changes?vmid=105'

/** Opening the timeline stores the guest's configuration. */
export async function createConfigurationHistory() {
  await get(CHANGES)
  await runApproved('update_guest', { cluster: 'lab', guest: 105, cores: 3, description: 'Spare machine' })
  await until('the change', async () => (await get(CHANGES)).entries.some(({ diff }) => diff))
}
