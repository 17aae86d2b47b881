import { beforeAll, describe, expect, test } from 'vitest'
import { jarvis, listWith, pluck, proxmox, resources, setup } from './support/context.ts'
import { Guest } from './support/guest.ts'
import { MARKER } from './support/ownership.ts'
import type { BackupJob } from './support/proxmoxApi.ts'

const vm = new Guest('backup-qemu')
const container = new Guest('backup-lxc')
const { node, backupStorage: storage } = resources

async function getOnlyBackup(guest: Guest): Promise<string> {
  const backups = await guest.getBackups()
  expect(backups).toHaveLength(1)
  return backups[0]?.volid ?? ''
}

beforeAll(async () => {
  await vm.create()
  await container.create()
})

describe.each([
  { guest: vm, restored: new Guest('restored-qemu') },
  { guest: container, restored: new Guest('restored-lxc') },
])('a $guest.type guest', ({ guest, restored }) => {
  test('backup_guest backs it up', async () => {
    await guest.run('backup_guest', { storage })
    expect(await getOnlyBackup(guest)).toContain(String(guest.vmid))
  })

  test('get_backups reports that backup', async () => {
    const volume = await getOnlyBackup(guest)
    await expect
      .poll(() => guest.run('get_backups'))
      .toMatchObject({ newest: [{ volume, storage, backups: 1 }] })
  })

  test('get_guest_backups lists that backup', async () => {
    const volume = await getOnlyBackup(guest)
    await expect
      .poll(() => guest.run('get_guest_backups'))
      .toMatchObject({ items: [{ volume, storage, restorable: true }] })
  })

  test('plan_guest_restores leaves it out, because it exists', async () => {
    await expect
      .poll(() => jarvis.run('plan_guest_restores', { guests: [guest.vmid] }))
      .toMatchObject({
        steps: [],
        leftOut: [{ vmid: guest.vmid, reason: expect.stringContaining('It exists as') }],
      })
  })

  test('restore_backup restores it as a new, stopped guest', async () => {
    const volume = await getOnlyBackup(guest)
    await jarvis.run('restore_backup', { volume, node, new_vmid: restored.vmid, storage: guest.storage })
    const config = await restored.getConfig()
    expect(config.name ?? config.hostname).toContain(guest.name)
    expect(config.scsi0 ?? config.rootfs).toContain(`-${restored.vmid}-disk-`)
    expect(await restored.getStatus()).toBe('stopped')
  })
})

test('test_restore boots a copy of a container and removes it', async ({ skip }) => {
  const { last } = setup.range
  const args = { guest: container.vmid, storage: container.storage }
  const { changes } = await jarvis.plan('test_restore', args)
  const staysInRange = changes.some(({ after }) => after === `${last} to ${last}`)
  skip(!staysInRange, `RestoreDrills:MinVmid and MaxVmid of this Jarvis are not ${last}`)

  const drill = await jarvis.run('test_restore', args)

  expect(drill).toMatchObject({ result: 'passed', cleanup: 'removed', temporaryVmid: last })
  const tasks = await proxmox.get<{ type: string }[]>(`/nodes/${node}/tasks`, { vmid: last, limit: 4 })
  expect(pluck(tasks, 'type')).toEqual(['vzdestroy', 'vzrestore', 'vzstart', 'vzstop'])
  expect((await proxmox.send('GET', `/nodes/${node}/lxc/${last}/config`)).reason).toContain('does not exist')
})

test('protect_backup protects a backup', async () => {
  await jarvis.run('protect_backup', { volume: await getOnlyBackup(container), node })
  expect(await container.getBackups()).toMatchObject([{ protected: 1 }])
})

test('unprotect_backup removes the protection', async () => {
  await jarvis.run('unprotect_backup', { volume: await getOnlyBackup(container), node })
  expect(await container.getBackups()).not.toMatchObject([{ protected: 1 }])
})

test('delete_backup deletes a backup', async () => {
  await jarvis.run('delete_backup', { volume: await getOnlyBackup(vm), node })
  expect(await vm.getBackups()).toEqual([])
})

describe('a backup job', () => {
  let job = ''
  const readJob = () => proxmox.get<BackupJob>(`/cluster/backup/${job}`)

  test('create_backup_job creates it', async () => {
    // Disabled, so that Proxmox never starts it.
    const settings = { storage, schedule: 'sun 03:00', comment: MARKER }
    const args = { ...settings, guests: [vm.vmid], retention: 'keep-last=3', enabled: false }
    job = (await jarvis.run<{ job: string }>('create_backup_job', args)).job
    expect(await readJob()).toMatchObject({
      ...settings,
      vmid: String(vm.vmid),
      enabled: 0,
      'prune-backups': { 'keep-last': '3' },
    })
  })

  test('add_to_backup_job adds a guest and keeps the others', async () => {
    await jarvis.run('add_to_backup_job', { job, guests: [container.vmid] })
    expect((await readJob()).vmid?.split(',').map(Number).sort()).toEqual([vm.vmid, container.vmid].sort())
  })

  test('update_backup_job changes only the given settings', async () => {
    await jarvis.run('update_backup_job', { job, schedule: 'sat 04:00', retention: 'keep-last=1' })
    expect(await readJob()).toMatchObject({
      storage,
      schedule: 'sat 04:00',
      enabled: 0,
      'prune-backups': { 'keep-last': '1' },
    })
  })

  test('get_backup_jobs lists the cluster’s jobs', async () => {
    const jobs = await listWith<{ id: string }>('get_backup_jobs')
    expect(pluck(jobs, 'id')).toEqual(pluck(await proxmox.get<BackupJob[]>('/cluster/backup'), 'id'))
    expect(jobs.find(({ id }) => id === job)).toMatchObject({
      schedule: 'sat 04:00',
      enabled: false,
      guestCount: 2,
    })
  })

  test('run_backup_job backs up its guests and applies its retention', async () => {
    const older = await getOnlyBackup(container)
    await jarvis.run('run_backup_job', { job })
    expect(await vm.getBackups()).toHaveLength(1)
    expect(await getOnlyBackup(container)).not.toBe(older)
  })

  test('get_backup_coverage reports the new backup', async () => {
    await expect
      .poll(() => listWith('get_backup_coverage', { guest: vm.vmid }))
      .toMatchObject([{ vmid: vm.vmid, storage, copies: 1 }])
  })
})

test('none of these actions raised an alert', async () => {
  expect([...(await vm.getAlerts()), ...(await container.getAlerts())]).toEqual([])
})
