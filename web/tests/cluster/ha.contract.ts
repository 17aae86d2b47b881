import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { GuestHaChoices, GuestHaState, HaOverview } from '../../src/contract/rest.gen.ts'
import { jarvis, proxmox, resources, setup } from './support/context.ts'
import { Guest } from './support/guest.ts'

interface Job {
  readonly id: string
  readonly guest: number
  readonly last_sync?: number
  readonly fail_count?: number
}

const vm = new Guest('ha-qemu')
const sid = `vm:${vm.vmid}`
const jobId = `${vm.vmid}-0`
const api = `/api/clusters/${setup.jarvis.cluster}`

/** A ZFS storage of the guest's node, and whether the other node has it too. */
let zfs: string | undefined
let isOnBothNodes = false

const findResource = async () =>
  (await proxmox.get<{ sid: string }[]>('/cluster/ha/resources')).find((row) => row.sid === sid)

const findJob = async (path = `/nodes/${vm.node}/replication`) =>
  (await proxmox.get<Job[]>(path)).find(({ guest }) => guest === vm.vmid)

const getState = () => jarvis.request<GuestHaState>('GET', `${api}/guests/${vm.vmid}/ha`)

const listZfs = async (node: string) =>
  (await proxmox.listStorages(node, 'images'))
    .filter(({ type }) => type === 'zfspool')
    .map(({ storage }) => storage)

beforeAll(async () => {
  const here = await listZfs(resources.node)
  const there = resources.otherNode === null ? [] : await listZfs(resources.otherNode)
  const common = here.find((name) => there.includes(name))
  zfs = common ?? here[0]
  isOnBothNodes = common !== undefined
  await vm.create(zfs)
})

afterAll(async () => {
  if (await findJob('/cluster/replication')) {
    // Without force, Proxmox first deletes the replica, which fails if the target lacks the storage.
    await proxmox.call('DELETE', `/cluster/replication/${jobId}`, isOnBothNodes ? {} : { force: 1 })
    await vi.waitFor(async () => expect(await findJob('/cluster/replication')).toBeUndefined(), {
      timeout: 180_000,
      interval: 1_000,
    })
  }
  await proxmox.run('DELETE', vm.path, { purge: 1 })
})

test('add_to_ha leaves a stopped guest stopped', async () => {
  await vm.run('add_to_ha')
  expect(await findResource()).toMatchObject({ state: 'stopped' })
  await expect.poll(async () => (await getState()).ha).toMatchObject({ state: 'stopped', health: 'inactive' })
  expect(await vm.getStatus()).toBe('stopped')

  const { ha } = await jarvis.request<HaOverview>('GET', `${api}/ha`)
  const status = await proxmox.get<{ type: string; node: string }[]>('/cluster/ha/status/current')
  expect(ha).toMatchObject({ quorate: true, managerNode: status.find(({ type }) => type === 'master')?.node })
  expect(ha?.guests.find(({ vmid }) => vmid === vm.vmid)).toEqual((await getState()).ha)
  await expect(vm.run('add_to_ha')).rejects.toThrow('already an HA resource')
})

test('remove_from_ha removes the resource and keeps the guest', async () => {
  await expect
    .poll(() => vm.run('get_guest_status', { status_only: true }))
    .toMatchObject({ haState: 'stopped' })
  await vm.run('remove_from_ha')
  expect(await findResource()).toBeUndefined()
  expect(await getState()).toMatchObject({ ha: null, haError: null })
  expect(await vm.getStatus()).toBe('stopped')
})

test('create_replication_job refuses a guest that Proxmox cannot replicate', async ({ skip }) => {
  const target = resources.otherNode ?? skip('needs a second node')
  skip(zfs !== undefined, 'the guest is on ZFS')
  const choices = await jarvis.request<GuestHaChoices>('GET', `${api}/guests/${vm.vmid}/ha-choices`)
  await expect(vm.run('create_replication_job', { target_node: target })).rejects.toThrow(
    `${choices.replicationObstacle}`,
  )
  const { reason } = await proxmox.send('POST', '/cluster/replication', { id: jobId, type: 'local', target })
  expect(reason).toMatch(/No replicatable volumes found|missing replicate feature/)
})

test('run_replication reports the failure of a job whose target lacks the storage', async ({ skip }) => {
  const target = resources.otherNode ?? skip('needs a second node')
  skip(zfs === undefined || isOnBothNodes, 'needs a ZFS storage that only this node has')
  await expect(vm.run('create_replication_job', { target_node: target })).rejects.toThrow(
    'has no ZFS storage',
  )
  await proxmox.call('POST', '/cluster/replication', { id: jobId, type: 'local', target })
  await expect.poll(async () => (await getState()).replication).toMatchObject([{ state: 'failed' }])
  await expect(vm.run('run_replication')).rejects.toThrow(`to ${target} failed`)
  expect((await findJob())?.fail_count).toBeGreaterThan(1)
})

test('create_replication_job and run_replication replicate the guest', async ({ skip }) => {
  skip(!isOnBothNodes, 'needs a ZFS storage on two nodes')
  const target = resources.otherNode
  await vm.run('create_replication_job', { target_node: target, schedule: '01:00', rate_mbps: 10 })
  expect(await findJob('/cluster/replication')).toMatchObject({
    id: jobId,
    target,
    schedule: '01:00',
    rate: 10,
  })
  await expect.poll(async () => (await getState()).replication).toMatchObject([{ state: 'ok', target }])

  const firstSync = (await findJob())?.last_sync ?? 0
  await vm.run('run_replication')
  const job = await findJob()
  expect(job?.fail_count).toBe(0)
  expect(job?.last_sync).toBeGreaterThan(firstSync)
})
