import { beforeAll, describe, expect, test } from 'vitest'
import { jarvis, proxmox, resources } from './support/context.ts'
import { Guest } from './support/guest.ts'

const vm = new Guest('errors-qemu')

beforeAll(() => vm.create())

// These requests bypass Jarvis. They keep the simulator's answers the same as Proxmox's.
describe('Proxmox', () => {
  test.each([
    {
      name: 'rolling back to a missing snapshot',
      method: 'POST',
      path: '/snapshot/missing/rollback',
      form: {},
    },
    { name: 'deleting a missing snapshot', method: 'DELETE', path: '/snapshot/missing', form: {} },
    { name: 'resizing a missing disk', method: 'PUT', path: '/resize', form: { disk: 'scsi9', size: '+1G' } },
    { name: 'shrinking a disk', method: 'PUT', path: '/resize', form: { disk: 'scsi0', size: '1M' } },
  ] as const)('accepts $name, and the task fails', async ({ method, path, form }) => {
    const upid = await proxmox.call<string>(method, vm.path + path, form)
    expect(await proxmox.waitForTask(upid)).toMatch(/does not exist|shrinking disks is not supported/)
  })

  test.each([
    { name: 'QEMU arguments from a token', form: { args: '-S' }, reason: "only root can set 'args' config" },
    { name: 'an outdated digest', form: { cores: 2, digest: '0'.repeat(40) }, reason: 'checksum mismatch' },
  ])('refuses $name', async ({ form, reason }) => {
    expect(await proxmox.send('PUT', `${vm.path}/config`, form)).toMatchObject({
      status: 500,
      reason: expect.stringContaining(reason),
    })
  })

  test('refuses a clone to a VMID that is in use', async () => {
    const answer = await proxmox.send('POST', `${vm.path}/clone`, { newid: vm.vmid })
    expect(answer).toMatchObject({
      status: 500,
      reason: expect.stringContaining('config file already exists'),
    })
  })

  test('reports an unknown backup job as an invalid parameter', async () => {
    const answer = await proxmox.send('GET', '/cluster/backup/missing')
    expect(answer).toMatchObject({ status: 400, errors: { id: expect.stringContaining('missing') } })
  })

  test('lists the cluster’s tasks without process IDs', async () => {
    await expect.poll(() => proxmox.get<unknown[]>('/cluster/tasks')).not.toEqual([])
    const [task] = await proxmox.get<object[]>('/cluster/tasks')
    expect(task).toHaveProperty('upid')
    expect(task).not.toHaveProperty('pid')
  })
})

describe('Jarvis', () => {
  test.each([
    { tool: 'rollback_snapshot', args: { name: 'missing' }, cause: /missing/ },
    { tool: 'resize_disk', args: { disk: 'scsi9', add_gib: 1 }, cause: /scsi9/ },
    { tool: 'backup_guest', args: { storage: 'missing' }, cause: /missing/ },
    { tool: 'set_network_interface', args: { bridge: 'missing0' }, cause: /missing0/ },
  ])('refuses $tool with $args, names the cause and changes nothing', async ({ tool, args, cause }) => {
    const before = await vm.getConfig()
    await expect(vm.run(tool, args)).rejects.toThrow(cause)
    expect(await vm.getConfig()).toEqual(before)
  })

  test('refuses to create a guest under a VMID that is in use', async () => {
    const before = await vm.getConfig()
    const args = { node: vm.node, name: vm.name, new_vmid: vm.vmid, iso: resources.iso }
    await expect(jarvis.run('create_vm', args)).rejects.toThrow(String(vm.vmid))
    expect(await vm.getConfig()).toEqual(before)
  })

  test('refuses destroy_vm', async () => {
    await expect(vm.run('destroy_vm')).rejects.toThrow(/403/)
    expect(await vm.getStatus()).toBe('stopped')
  })
})
