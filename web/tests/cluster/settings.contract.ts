import { describe, expect, test } from 'vitest'
import type { RecommendationPage } from '../../src/contract/rest.gen.ts'
import { jarvis, proxmox, resources, setup } from './support/context.ts'
import { Guest } from './support/guest.ts'
import { FILE_STORAGES } from './support/resources.ts'

const vm = new Guest('settings-qemu')
const container = new Guest('settings-lxc')

async function runHealthCheck(): Promise<RecommendationPage> {
  const read = () =>
    jarvis.request<RecommendationPage>('GET', `/api/findings?cluster=${setup.jarvis.cluster}`)
  // A health check that is already running may have read the cluster before the guests existed.
  for (let attempt = 0; attempt < 2; attempt++) {
    const before = (await read()).lastCheckAt
    await expect.poll(() => jarvis.request('POST', '/api/findings/round')).toBeNull()
    await expect.poll(async () => (await read()).lastCheckAt).not.toBe(before)
  }
  return read()
}

test('create_vm creates a VM with the defaults of Proxmox’s own dialog', async () => {
  await vm.create()
  const config = await vm.getConfig()
  expect(config).toMatchObject({ name: vm.name, cores: 1, scsihw: 'virtio-scsi-single' })
  expect(Number(config.memory)).toBe(256)
  expect(config.scsi0).toMatch(new RegExp(`^${vm.storage}:.*size=2G`))
  expect(config.ide2).toContain(resources.iso)
  expect(config.cpu).toBe(resources.release.startsWith('7.') ? undefined : 'x86-64-v2-AES')
})

test('create_container creates an unprivileged container', async () => {
  await container.create()
  const config = await container.getConfig()
  expect(config).toMatchObject({ hostname: container.name, cores: 1, memory: 256, unprivileged: 1 })
  expect(config.rootfs).toMatch(new RegExp(`^${container.storage}:.*size=2G`))
})

describe.each([
  { guest: vm, disk: 'scsi0', addedDisk: 'scsi1', copy: new Guest('copy-qemu') },
  { guest: container, disk: 'rootfs', addedDisk: 'mp0', copy: new Guest('copy-lxc') },
])('a $guest.type guest', ({ guest, disk, addedDisk, copy }) => {
  test('update_guest changes its settings and takes no snapshot', async () => {
    const description = 'Büro & "Lager" 100 %'
    await guest.run('update_guest', { cores: 2, memory_mib: 320, tags: ['one', 'two'], description })
    const config = await guest.getConfig()
    expect(config).toMatchObject({ cores: 2, tags: 'one;two' })
    expect(Number(config.memory)).toBe(320)
    expect(String(config.description).trim()).toBe(description)
    expect(await guest.getSnapshots()).toEqual([])
  })

  test('get_guest_config returns its settings', async () => {
    const { settings } = await guest.run<{ settings: Record<string, unknown> }>('get_guest_config')
    const config = await guest.getConfig()
    for (const key of ['cores', 'memory', 'net0', 'tags', disk]) {
      expect(String(settings[key]), key).toBe(String(config[key]))
    }
  })

  test('get_change_timeline lists the task that created it', async () => {
    const [task] = await proxmox.get<{ upid: string }[]>(`/nodes/${guest.node}/tasks`, {
      vmid: guest.vmid,
      typefilter: guest === vm ? 'qmcreate' : 'vzcreate',
      limit: 1,
    })
    expect(JSON.stringify(await guest.run('get_change_timeline'))).toContain(task?.upid)
  })

  test('resize_disk grows its disk', async () => {
    await guest.run('resize_disk', { disk, add_gib: 1 })
    expect((await guest.getConfig())[disk]).toContain('size=3G')
  })

  test('add_disk adds a disk', async () => {
    const mount = guest === container ? { mount_path: '/srv/data' } : {}
    await guest.run('add_disk', { size_gib: 1, storage: guest.storage, backup: false, ...mount })
    const added = (await guest.getConfig())[addedDisk]
    expect(added).toMatch(new RegExp(`^${guest.storage}:.*size=1G`))
    expect(added).not.toContain('backup=1')
  })

  test('include_disk_in_backup includes that disk in backups', async () => {
    await guest.run('include_disk_in_backup', { disk: addedDisk })
    // A VM's disk is included by default, and a mount point is not.
    const added = (await guest.getConfig())[addedDisk]
    expect(added).toMatch(guest === vm ? /^(?!.*backup=0)/ : /backup=1/)
  })

  test('set_network_interface adds an interface and changes it', async () => {
    const macAddress = /([0-9A-F]{2}:){5}[0-9A-F]{2}/i
    await guest.run('set_network_interface', { bridge: resources.bridge, vlan: 20 })
    const added = String((await guest.getConfig()).net1)
    expect(added).toContain('tag=20')

    await guest.run('set_network_interface', { device: 'net1', vlan: 0, connected: false })
    const changed = String((await guest.getConfig()).net1)
    expect(changed).toContain('link_down=1')
    expect(changed).not.toContain('tag=')
    expect(changed).toContain(macAddress.exec(added)?.[0])
  })

  test('remove_network_interface removes it', async () => {
    await guest.run('remove_network_interface', { device: 'net1' })
    const config = await guest.getConfig()
    expect(config.net1).toBeUndefined()
    expect(config.net0).toContain(`bridge=${resources.bridge}`)
    expect(await guest.getSnapshots()).toEqual([])
  })

  test('clone_guest creates a stopped copy', async () => {
    await guest.run('clone_guest', { name: copy.name, new_vmid: copy.vmid, full: true })
    const config = await copy.getConfig()
    expect(config.name ?? config.hostname).toBe(copy.name)
    expect(config[disk]).toContain(`-${copy.vmid}-disk-`)
    expect(await copy.getStatus()).toBe('stopped')
  })
})

test('add_space grows the volume of a container’s mount point, and no other', async () => {
  const { rootfs } = await container.getConfig()
  await container.run('add_space', { mount_point: '/srv/data', add_gib: 1 })
  expect(await container.getConfig()).toMatchObject({ rootfs, mp0: expect.stringContaining('size=2G') })
})

test('a VM with disks that Jarvis created on a file storage can have snapshots', async ({ skip }) => {
  skip(!FILE_STORAGES.includes(resources.vmStorage.type), 'no directory, NFS or CIFS storage holds VM disks')
  for (const guest of [vm, new Guest('copy-qemu')]) {
    await proxmox.run('POST', `${guest.path}/snapshot`, { snapname: 'proof' })
    expect(await guest.getSnapshots()).toContain('proof')
    await proxmox.run('DELETE', `${guest.path}/snapshot/proof`)
  }
})

test('the health check finds nothing wrong with the settings that Jarvis chose', async () => {
  await vm.ejectIso()
  const { items } = await runHealthCheck()
  // A recommendation about several guests names them in its evidence.
  const kinds = items
    .filter((recommendation) =>
      [vm, container].some(({ name }) => JSON.stringify(recommendation).includes(name)),
    )
    .map(({ kind }) => kind)
  // Whether a guest is backed up is the user's choice.
  expect(kinds.filter((kind) => !['no-backup', 'backup-guest-no-job'].includes(kind))).toEqual([])
})
