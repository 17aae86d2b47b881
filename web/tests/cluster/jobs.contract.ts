import { afterAll, expect, test } from 'vitest'
import type { JobReport } from '../../src/contract/rest.gen.ts'
import { jarvis, proxmox, resources } from './support/context.ts'
import { Guest } from './support/guest.ts'

const container = new Guest('job-lxc')
const { node, bridge, containerTemplate: template, backupStorage } = resources

afterAll(async () => {
  for (const { volid } of await container.getBackups()) {
    await jarvis.run('delete_backup', { volume: volid, node })
  }
  await proxmox.run('DELETE', container.path, { purge: 1, force: 1 })
})

test('run_job creates, configures, starts and backs up a container', async () => {
  const { name, vmid, storage } = container
  const steps = [
    {
      tool: 'create_container',
      args: { node, bridge, name, new_vmid: vmid, storage, template, memory_mib: 256, disk_gib: 2 },
    },
    { tool: 'update_guest', args: { guest: name, memory_mib: 320 } },
    { tool: 'start_container', args: { guest: name } },
    { tool: 'wait_seconds', args: { seconds: 1 } },
    // The default mode needs a storage with container snapshots.
    { tool: 'backup_guest', args: { guest: name, storage: backupStorage, mode: 'stop' } },
    { tool: 'wait_for_tasks', args: { guest: name } },
    { tool: 'stop_container', args: { guest: name } },
  ]

  const report = await jarvis.run<JobReport>('run_job', { title: 'Set up a container', steps })

  const changes = report.steps.filter(({ tool }) => !tool.startsWith('wait_'))
  expect(changes.map(({ verification }) => verification?.state)).toEqual(Array(5).fill('verified'))
  expect(Number((await container.getConfig()).memory)).toBe(320)
  expect(await container.getBackups()).toHaveLength(1)
  expect(await container.getStatus()).toBe('stopped')
  expect(await jarvis.request('GET', `/api/jobs/${report.id}`)).toMatchObject({
    report: { status: 'completed' },
  })
})
