import { afterAll, describe, expect, test, vi } from 'vitest'
import type { JobReport } from '../../src/contract/rest.gen.ts'
import { jarvis, listWith, proxmox, resources, setup } from './support/context.ts'
import { Guest } from './support/guest.ts'
import { removeOwnResources } from './support/ownership.ts'

const { node, bridge, backupStorage, containerTemplate } = resources
const { cluster } = setup.jarvis

interface Coverage {
  readonly items: readonly { vmid: number; state: string; copies: number; reason: string }[]
}

describe.each([new Guest('reused-qemu'), new Guest('reused-lxc')])('the VMID of a $type guest', (guest) => {
  const { vmid, type } = guest
  const newName = `${guest.name}-new`
  const listTool = type === 'qemu' ? 'get_vms' : 'get_containers'
  let undo: JobReport['undo']
  let oldVolume = ''

  const getName = async () =>
    (await listWith<{ vmid: number; name: string }>(listTool)).find((row) => row.vmid === vmid)?.name
  const getBackups = async () =>
    (await jarvis.request<{ items: unknown[] }>('GET', `/api/clusters/${cluster}/guests/${vmid}/backups`))
      .items
  const getChecks = async () =>
    (await jarvis.request<{ items: { vmid: number }[] }>('GET', '/api/service-checks')).items.filter(
      (check) => check.vmid === vmid,
    )

  afterAll(async () => {
    await removeOwnResources(proxmox, { first: vmid, last: vmid })
    await vi.waitUntil(async () => (await getName()) === undefined, { timeout: 120_000, interval: 500 })
  })

  test('has a job, a backup and a service check', async () => {
    await guest.create()
    if (type === 'qemu') {
      // A backup starts QEMU, and this test needs no hardware virtualization.
      await proxmox.run('PUT', `${guest.path}/config`, { kvm: 0 })
    }
    const steps = [{ tool: 'update_guest', args: { guest: vmid, memory_mib: 320 } }]
    undo = (await jarvis.run<JobReport>('run_job', { title: 'Add memory', steps })).undo
    await guest.run('backup_guest', { storage: backupStorage, mode: 'stop' })
    oldVolume = (await guest.getBackups())[0]?.volid ?? ''
    const settings = { name: 'Web', kind: 'systemd', target: 'nginx' }
    await jarvis.request('POST', '/api/service-checks', { cluster, vmid, settings })

    expect(undo?.tool).toBe('run_job')
    await expect.poll(getBackups).toHaveLength(1)
  })

  test('passes to a guest that is created in Proxmox, which inherits nothing', async () => {
    const disk = `${guest.storage}:1`
    const settings =
      type === 'qemu'
        ? { name: newName, scsi0: disk, net0: `virtio,bridge=${bridge}` }
        : { hostname: newName, rootfs: disk, ostemplate: containerTemplate, unprivileged: 1 }
    await proxmox.run('DELETE', guest.path)
    await proxmox.run('POST', `/nodes/${node}/${type}`, { vmid, memory: 320, ...settings })

    await expect.poll(getName).toBe(newName)
    await expect.poll(getChecks).toEqual([])
    expect(await getBackups()).toEqual([])
    const { items } = await jarvis.request<Coverage>('GET', `/api/backups/coverage?cluster=${cluster}`)
    expect(items.find((row) => row.vmid === vmid)).toMatchObject({ state: 'none', copies: 0 })
    const tasks = await guest.run<{ items: { type: string }[] }>('get_recent_tasks')
    expect(tasks.items.map((task) => task.type)).toEqual([type === 'qemu' ? 'qmcreate' : 'vzcreate'])
    expect(JSON.stringify(await guest.getEvents())).not.toContain(`${guest.name} (${vmid})`)
  })

  test("refuses the undo of the earlier guest's job", async () => {
    await expect(jarvis.run('run_job', undo?.args as Record<string, unknown>)).rejects.toThrow(
      'was replaced by another guest',
    )
    expect(Number((await guest.getConfig()).memory)).toBe(320)
  })

  test('offers to restore the earlier guest under another ID', async () => {
    const { steps } = await jarvis.run<{ steps: { args: { volume?: string; new_vmid?: number } }[] }>(
      'plan_guest_restores',
    )
    const step = steps.find(({ args }) => args.volume === oldVolume)
    expect(step?.args.new_vmid).toBeGreaterThanOrEqual(100)
    expect(step?.args.new_vmid).not.toBe(vmid)
  })

  test('returns to the earlier guest with its backup when that is restored', async () => {
    await proxmox.run('DELETE', guest.path)
    await expect.poll(getName).toBeUndefined()

    await jarvis.run('restore_backup', {
      volume: oldVolume,
      node,
      new_vmid: vmid,
      storage: guest.storage,
      keep_mac_addresses: true,
    })

    await expect.poll(getName).toBe(guest.name)
    await expect.poll(getBackups).toHaveLength(1)
  })
})
