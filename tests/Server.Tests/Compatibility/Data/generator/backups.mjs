// Backup servers, restore drills, deleted guests, host configuration backups and failed backups.
import fs from 'node:fs'
import path from 'node:path'
import tls from 'node:tls'
import { api, get, runApproved } from './api.mjs'
import { until } from './clock.mjs'
import { waitForAlert } from './monitoring.mjs'
import { simulatorData } from './programs.mjs'
import { HOST, PBS_PORT } from './settings.mjs'
import { addFault, callProxmox } from './simulator.mjs'
import { writeNodeFile } from './sshServer.mjs'

/** The simulated backup server has a new certificate at each start. The proxy has pve1's, which the fixture includes. */
function startBackupServerProxy(simulator) {
  const read = (name) => fs.readFileSync(path.join(simulatorData, name))
  const { hostname: host, port } = new URL(simulator.pbs.address)
  const sockets = []
  const proxy = tls.createServer({ cert: read('pve1.pem'), key: read('pve1.key') }, (client) => {
    const upstream = tls.connect({ host, port, rejectUnauthorized: false })
    for (const socket of [client, upstream]) {
      sockets.push(socket.on('error', () => socket.destroy()))
    }
    client.pipe(upstream).pipe(client)
  })
  proxy.listen(PBS_PORT, HOST)
  return () => {
    proxy.close()
    for (const socket of sockets) {
      socket.destroy()
    }
  }
}

/** Leaves a server that has become unreachable, and its alert. Returns the secret of its token. */
export async function addBackupServer(simulator) {
  const stopProxy = startBackupServerProxy(simulator)
  const { key } = await api('POST', '/api/pbs', {
    name: 'Vault',
    address: `https://${HOST}:${PBS_PORT}`,
    fingerprint: simulator.fingerprints.pve1,
    token: simulator.pbs.token,
  })
  stopProxy()
  await api('POST', `/api/pbs/${key}/refresh`)
  await api('POST', `/api/pbs/${key}/refresh`)
  return { path: `/api/pbs/${key}/refresh`, sends: [simulator.pbs.token.split(':')[1]] }
}

export async function runRestoreDrill() {
  await runApproved('test_restore', { cluster: 'lab', guest: 101 })
  await until(
    'the drill',
    async () => (await get('/api/backups/drills?cluster=lab')).items[0]?.result === 'passed',
  )
}

/**
 * Leaves a deleted template, and a VM that was deleted, restored and deleted again. Another VM then had its ID, and was
 * deleted in Proxmox. Returns that ID with the names of both VMs.
 */
export async function deleteGuests(simulator) {
  const vmid = 107
  const waitForGuest = (name = 'scratch') =>
    until('the guest', async () =>
      (await get('/api/clusters/lab')).guests.some((guest) => guest.vmid === vmid && guest.name === name),
    )
  const deleteScratch = () =>
    runApproved('delete_guest', { cluster: 'lab', guest: vmid, confirm_name: 'scratch' })
  const clone = (name) =>
    runApproved('clone_guest', { cluster: 'lab', guest: 900, name, new_vmid: vmid, full: true })
  await clone('scratch')
  await callProxmox(simulator, 'PUT', '/pools/prod', { vms: `${vmid}` })
  await waitForGuest()
  await runApproved('add_disk', {
    cluster: 'lab',
    guest: vmid,
    size_gib: 1,
    storage: 'local-lvm',
    backup: false,
  })
  await deleteScratch()
  const [{ id }] = (await get('/api/backups/deleted-guests?cluster=lab')).items
  await runApproved('restore_deleted_guest', { cluster: 'lab', id })
  await waitForGuest()
  await deleteScratch()
  await clone('successor')
  await waitForGuest('successor')
  await runApproved('update_guest', { cluster: 'lab', guest: vmid, cores: 1 })
  await runApproved('delete_guest', { cluster: 'lab', guest: 900, confirm_name: 'debian-template' })
  await callProxmox(simulator, 'DELETE', `/nodes/pve1/qemu/${vmid}`)
  return { vmid, names: ['scratch', 'successor'] }
}

/** Leaves two versions. Needs a recent sign-in. */
export async function backUpHostConfiguration() {
  writeNodeFile('etc/pve/datacenter.cfg', 'keyboard: en-us\n')
  writeNodeFile('etc/pve/priv/token.cfg', 'Left out as a secret.\n')
  for (const address of ['10.0.0.11', '10.0.0.21']) {
    writeNodeFile('etc/hosts', `${address} pve1\n`)
    await api('POST', '/api/host-config/nodes/lab/pve1')
  }
}

async function runBackup(simulator, node, parameters) {
  const upid = await callProxmox(simulator, 'POST', `/nodes/${node}/vzdump`, {
    mode: 'snapshot',
    ...parameters,
  })
  await until('the backup to end', async () => {
    const task = await callProxmox(
      simulator,
      'GET',
      `/nodes/${node}/tasks/${encodeURIComponent(upid)}/status`,
    )
    return task.status === 'stopped'
  })
}

/**
 * Leaves both forms of the backup-failed alert. Guest 101 has older backups, so its alert lasts only while the time of
 * the failure is known. The job on pve2 fails on a guest that does not exist, so its alert is for the node.
 */
export async function failBackups(simulator) {
  // A retry is proposed only for an error that can pass by itself.
  await addFault(simulator, 'backup-fail', '101', { error: 'got timeout' })
  await runBackup(simulator, 'pve1', { vmid: '101', storage: 'local' })
  await runBackup(simulator, 'pve2', { vmid: '103,999', storage: 'nfs' })
  await waitForAlert('backup-failed', 'guest/101')
  await waitForAlert('backup-failed', 'node/pve2')
}
