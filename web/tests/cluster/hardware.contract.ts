import { expect, test } from 'vitest'
import type { HardwareChoices } from '../../src/contract/rest.gen.ts'
import { jarvis, proxmox, resources, setup } from './support/context.ts'
import { Guest } from './support/guest.ts'

const vm = new Guest('hardware-qemu')
const container = new Guest('hardware-lxc')

const read = async (guest: Guest, key: string) => String((await guest.getConfig())[key])
const getVolume = async (guest: Guest, key: string) => (await read(guest, key)).split(',')[0]

async function findOtherStorages(guest: Guest, key: string, node = guest.node) {
  const current = (await read(guest, key)).split(':')[0]
  const storages = await proxmox.listStorages(node, guest === vm ? 'images' : 'rootdir')
  return storages.filter(({ storage }) => storage !== current)
}

test('eject_iso, insert_iso and remove_device change the CD drives', async () => {
  await vm.create()
  await vm.run('insert_iso', { iso: resources.iso, device: 'sata1' })
  await vm.run('eject_iso', { device: 'ide2' })
  expect(await read(vm, 'ide2')).toBe('none,media=cdrom')
  expect(await getVolume(vm, 'sata1')).toBe(resources.iso)
  await vm.run('remove_device', { device: 'sata1' })
  expect((await vm.getConfig()).sata1).toBeUndefined()
})

test('update_guest changes the CPU type, the agent and the boot and start order, and keeps their other options', async () => {
  await proxmox.run('PUT', `${vm.path}/config`, { cpu: 'kvm64,flags=+aes', agent: '1,fstrim_cloned_disks=1' })
  await vm.run('update_guest', {
    cpu_type: 'qemu64',
    agent: false,
    boot_order: ['ide2', 'scsi0'],
    start_order: 3,
    startup_delay_s: 5,
  })
  expect(await vm.getConfig()).toMatchObject({
    cpu: 'qemu64,flags=+aes',
    agent: '0,fstrim_cloned_disks=1',
    boot: 'order=ide2;scsi0',
    startup: 'order=3,up=5',
  })
  await vm.run('update_guest', { unset: ['start_order', 'startup_delay_s'] })
  expect((await vm.getConfig()).startup).toBeUndefined()
})

test('update_disk keeps the options that it does not change', async () => {
  const before = (await read(vm, 'scsi0')).split(',')
  await vm.run('update_disk', { disk: 'scsi0', discard: true, cache: 'writeback' })
  expect((await read(vm, 'scsi0')).split(',')).toEqual(
    expect.arrayContaining([...before, 'discard=on', 'cache=writeback']),
  )
})

test('detach_disk keeps the volume, and attach_disk makes it the boot disk again', async () => {
  const volume = await getVolume(vm, 'scsi0')
  await vm.run('detach_disk', { disk: 'scsi0' })
  expect(await vm.getConfig()).toMatchObject({ unused0: volume, boot: 'order=ide2' })
  await vm.run('attach_disk', { disk: 'unused0' })
  expect(await getVolume(vm, 'scsi0')).toBe(volume)
  expect(await read(vm, 'boot')).toBe('order=scsi0;ide2')
  expect((await vm.getConfig()).unused0).toBeUndefined()
})

test('set_firmware adds an EFI disk and a TPM, and keeps a detached TPM state', async () => {
  await vm.run('set_firmware', { firmware: 'uefi', tpm: true })
  expect(await vm.getConfig()).toMatchObject({
    bios: 'ovmf',
    efidisk0: expect.stringContaining('efitype=4m'),
  })
  const volume = await getVolume(vm, 'tpmstate0')
  await vm.run('set_firmware', { tpm: false })
  expect(await read(vm, 'unused0')).toBe(volume)
  await vm.run('attach_disk', { disk: 'unused0', device: 'tpmstate0' })
  expect(await getVolume(vm, 'tpmstate0')).toBe(volume)
})

test('add_device passes a mapped USB device through', async ({ skip }) => {
  const path = `/api/clusters/${setup.jarvis.cluster}/nodes/${vm.node}/hardware-options`
  const { cpuTypes, mappings } = await jarvis.request<HardwareChoices>('GET', path)
  expect(cpuTypes).toContain('host')
  const mapping = mappings.find(({ type, available }) => type === 'usb' && available)?.name
  skip(!mapping, 'the node has no USB resource mapping')
  await vm.run('add_device', { type: 'usb', mapping })
  expect(await read(vm, 'usb0')).toBe(`mapping=${mapping}`)
  await vm.run('remove_device', { device: 'usb0' })
  expect((await vm.getConfig()).usb0).toBeUndefined()
})

test('a mount point is changed, detached and attached', async () => {
  await container.create()
  await container.run('add_disk', { size_gib: 1, mount_path: '/srv/a' })
  const volume = await getVolume(container, 'mp0')
  await container.run('update_disk', { disk: 'mp0', mount_path: '/srv/b', read_only: true })
  expect((await read(container, 'mp0')).split(',')).toEqual(
    expect.arrayContaining([volume, 'mp=/srv/b', 'ro=1', 'backup=1']),
  )
  await container.run('detach_disk', { disk: 'mp0' })
  expect(await read(container, 'unused0')).toBe(volume)
  await container.run('attach_disk', { disk: 'unused0', mount_path: '/srv/c' })
  expect(await read(container, 'mp0')).toMatch(new RegExp(`^${volume},.*mp=/srv/c`))
})

test.skipIf(!setup.passphrase)('delete_unused_disk destroys a detached volume', async () => {
  await container.run('add_disk', { size_gib: 1, mount_path: '/srv/d' })
  const volume = await getVolume(container, 'mp1')
  await container.run('detach_disk', { disk: 'mp1' })
  const args = { guest: container.vmid, disk: 'unused0' }
  await jarvis.runWithPassphrase('delete_unused_disk', args, setup.passphrase ?? '')
  const content = `/nodes/${container.node}/storage/${volume?.split(':')[0]}/content`
  expect(await proxmox.get(content)).not.toContainEqual(expect.objectContaining({ volid: volume }))
})

test('Jarvis and Proxmox both refuse what only root@pam may set', async () => {
  await expect(container.run('set_container_features', { keyctl: true })).rejects.toThrow(
    /pct set \d+ --features/,
  )
  await expect(proxmox.run('PUT', `${container.path}/config`, { features: 'keyctl=1' })).rejects.toThrow(
    /root@pam/,
  )
  await expect(vm.run('add_device', { type: 'usb', host: '1a86:7523' })).rejects.toThrow(/qm set \d+ --usb0/)
  await expect(proxmox.run('PUT', `${vm.path}/config`, { usb0: 'host=1a86:7523' })).rejects.toThrow(
    /only root/,
  )
})

test('revert_pending_changes discards a feature that a running container could not apply', async () => {
  const before = (await container.getConfig()).features
  await container.run('start_container')
  const nesting = !String(before).includes('nesting=1')
  expect(await container.run('set_container_features', { nesting })).toMatchObject({ pending: true })
  await container.run('revert_pending_changes')
  expect((await container.getConfig()).features).toBe(before)
  await container.run('stop_container')
})

test.for([
  { guest: vm, disk: 'scsi0' },
  { guest: container, disk: 'rootfs' },
])('move_disk moves the disk of a $guest.type guest', async ({ guest, disk }, { skip }) => {
  const others = await findOtherStorages(guest, disk)
  // A local storage, so that the migration below has a disk to copy.
  const storage =
    others.find(({ shared, type }) => !shared && type !== 'zfspool')?.storage ?? others[0]?.storage
  skip(!storage, 'the node has no second storage')
  await guest.run('move_disk', { disk, storage, delete_source: true })
  expect(await read(guest, disk)).toMatch(new RegExp(`^${storage}:.*size=2G`))
  expect((await guest.getConfig()).unused0).toBeUndefined()
})

test.for([
  { guest: vm, disk: 'scsi0' },
  { guest: container, disk: 'mp0' },
])(
  'migrate_guest puts the disks of a $guest.type guest on the target storage',
  async ({ guest, disk }, { skip }) => {
    const node = resources.otherNode ?? ''
    skip(!node, 'the cluster has no second node with the same storages')
    const path = `/api/clusters/${setup.jarvis.cluster}/guests/${guest.vmid}/migration-targets`
    const { targets } = await jarvis.request<{ targets: { node: string; storages: unknown[] }[] }>(
      'GET',
      path,
    )
    const storage = (await findOtherStorages(guest, disk, node)).find(
      ({ type }) => type === 'dir' || type === 'nfs',
    )?.storage
    skip(
      !storage || !targets.some((target) => target.storages.length > 0),
      'the guest has no local disk, or the second node has no other file storage',
    )
    await guest.run('migrate_guest', { target_node: node, target_storage: storage })
    guest.node = node
    expect(await read(guest, disk)).toMatch(new RegExp(`^${storage}:`))
  },
)
