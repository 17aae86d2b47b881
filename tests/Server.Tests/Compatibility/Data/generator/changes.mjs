// Changes inside a guest, and changes of settings, each with its undo.
import { api, get, runApproved, signIn } from './api.mjs'
import { secret } from './settings.mjs'
import { callProxmox } from './simulator.mjs'

const VMID = 104
export const GUEST_CHANGES = `/api/clusters/lab/guests/${VMID}/changes`

async function changeGuest(title, args) {
  await runApproved('change_guest', { cluster: 'lab', guest: VMID, title, ...args })
  return (await get(GUEST_CHANGES)).items.find((change) => change.title === title).id
}

/** Leaves an installation whose password nobody has viewed, an edit that can be undone, and one that was undone. */
export async function changeGuestFiles() {
  const file = {
    path: '/opt/wiki/wiki.ini',
    before: '; größe\nlimit = 1\n',
    after: '; größe\nlimit = 2\n',
  }
  const edit = (old, text) => ({ files: [{ path: file.path, edits: [{ old, new: text }] }], snapshot: false })
  const installation = await changeGuest('Install the wiki', {
    files: [
      { path: file.path, content: file.before },
      { path: '/opt/wiki/.env', content: 'DB_PASSWORD={{generate:db}}\n' },
    ],
    script: 'echo installed',
  })
  const title = 'Raise the limit'
  const undoable = await changeGuest(title, {
    ...edit('limit = 1', 'limit = 2'),
    reload: 'systemctl reload nginx',
    checks: [{ kind: 'unit', value: 'nginx' }],
  })
  const undone = await changeGuest('Remove the limit', edit('limit = 2', 'limit = 0'))
  await runApproved('undo_guest_change', { cluster: 'lab', guest: VMID, change: undone })
  return { vmid: VMID, file, installation, undoable, title, undone }
}

/** Leaves one family of settings that is allowed, one that no longer is, and a change that can be undone. */
export async function changePool(simulator) {
  await signIn('admin')
  for (const [family, enabled] of [
    ['pools', true],
    ['storages', true],
    ['storages', false],
  ]) {
    await api('PUT', '/api/clusters/lab/setting-families', { family, enabled })
  }
  const pool = 'prod'
  const { comment: before } = await callProxmox(simulator, 'GET', `/pools/${pool}`)
  const after = 'Production guests'
  const call = { cluster: 'lab', method: 'PUT', path: `/pools/${pool}`, params: { comment: after } }
  return { auditId: await runApproved('proxmox_change', call), pool, before, after }
}

/** Leaves an undo with an encrypted argument, because the earlier notes have a password. */
export async function replaceNotes(simulator) {
  const vmid = 106
  const password = secret('notes')
  await callProxmox(simulator, 'PUT', `/nodes/pve3/lxc/${vmid}/config`, {
    description: `password: ${password}`,
  })
  const auditId = await runApproved('update_guest', {
    cluster: 'lab',
    guest: vmid,
    description: 'File server',
  })
  return { auditId, vmid, password }
}

/** The settings that a new simulator needs to have the same guests, in the state that the undoable runs left. */
export async function readGuestSettings(simulator) {
  const settings = {}
  for (const { vmid, node, type } of await callProxmox(simulator, 'GET', '/cluster/resources?type=vm')) {
    const { name, meta, memory, description } = await callProxmox(
      simulator,
      'GET',
      `/nodes/${node}/${type}/${vmid}/config`,
    )
    settings[vmid] = { name, meta, memory, description }
  }
  return settings
}
