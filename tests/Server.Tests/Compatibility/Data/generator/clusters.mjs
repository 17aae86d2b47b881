// Clusters, a console recording and configuration history.
import { once } from 'node:events'
import { accessTokens, api, get, runApproved } from './api.mjs'
import { until } from './clock.mjs'
import { PROXMOX, PROXMOX_TOKEN, SERVER } from './settings.mjs'

export async function addClusters(simulator) {
  const cluster = { key: 'lab', name: 'Lab', address: `https://${PROXMOX}`, token: PROXMOX_TOKEN }
  await api('POST', '/api/clusters', { ...cluster, fingerprint: simulator.fingerprints.pve1 })
  await api('POST', '/api/demo', { scenario: 'three-nodes' })
  await until('both clusters', async () => (await get('/api/clusters')).every(({ guests }) => guests > 0))
  const host = await api('POST', '/api/ssh/hosts/lab/pve1/test')
  await api('POST', '/api/ssh/hosts/lab/pve1/accept', {
    fingerprint: (host.offered ?? host.accepted).fingerprint,
  })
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
