import { afterAll, beforeAll, expect, test } from 'vitest'
import { jarvis, proxmox, setup } from './support/context.ts'
import { Guest } from './support/guest.ts'
import { MARKER } from './support/ownership.ts'

interface Report {
  readonly undo: { readonly tool: string; readonly args: Record<string, unknown> }
}

const vm = new Guest('api-qemu')
const rules = `${vm.path}/firewall/rules`
const FAMILIES = ['guestOptions', 'pools', 'storages', 'firewalls']

const allow = (family: string, enabled: boolean) =>
  jarvis.request('PUT', `/api/clusters/${setup.jarvis.cluster}/setting-families`, { family, enabled })

const change = (method: string, path: string, params = {}) =>
  jarvis.run<Report>('proxmox_change', { method, path, params })

async function undo(...reports: Report[]): Promise<void> {
  for (const report of reports) {
    await jarvis.run(report.undo.tool, report.undo.args)
  }
}

beforeAll(async () => {
  for (const family of FAMILIES) {
    await allow(family, true)
  }
  await vm.create()
})

afterAll(async () => {
  await proxmox.run('DELETE', vm.path, { purge: 1 })
  for (const family of FAMILIES) {
    await allow(family, false)
  }
})

test('proxmox_change sets guest options, and its undo removes them', async () => {
  const before = await vm.getConfig()

  const report = await change('PUT', `${vm.path}/config`, { cpulimit: 0.5, tablet: false })

  const { cpulimit, tablet } = await vm.getConfig()
  expect([Number(cpulimit), Number(tablet)]).toEqual([0.5, 0])
  await undo(report)
  expect({ ...(await vm.getConfig()), digest: '' }).toEqual({ ...before, digest: '' })
})

test('proxmox_change puts a firewall rule at its position, and restores a removed one', async () => {
  const listPorts = async () =>
    (await proxmox.get<{ dport: string; enable: number }[]>(rules)).map(
      (rule) => `${rule.dport}:${rule.enable}`,
    )
  const rule = { type: 'in', action: 'ACCEPT', proto: 'tcp' }

  const first = await change('POST', rules, { ...rule, dport: 22 })
  const second = await change('POST', rules, { ...rule, dport: 80, pos: 1 })
  expect(await listPorts()).toEqual(['22:1', '80:1'])

  await undo(await change('DELETE', `${rules}/1`))
  expect(await listPorts()).toEqual(['22:1', '80:1'])
  await undo(second, first)
  expect(await listPorts()).toEqual([])
})

test('proxmox_change creates a pool with a guest', async () => {
  const created = await change('POST', '/pools', { poolid: MARKER })
  const added = await change('PUT', `/pools/${MARKER}`, { vms: vm.vmid })

  expect(await proxmox.get(`/pools/${MARKER}`)).toMatchObject({ members: [{ vmid: vm.vmid }] })
  await undo(added, created)
  expect(await proxmox.get('/pools')).not.toContainEqual(expect.objectContaining({ poolid: MARKER }))
})

test('proxmox_change adds and removes the definition of a storage', async () => {
  const share = { type: 'nfs', server: '127.0.0.1', export: `/${MARKER}`, content: 'iso' }
  const added = await change('POST', '/storage', { ...share, storage: MARKER, disable: true })

  await undo(await change('DELETE', `/storage/${MARKER}`))

  expect(await proxmox.get(`/storage/${MARKER}`)).toMatchObject(share)
  await undo(added)
  expect(await proxmox.get('/storage')).not.toContainEqual(expect.objectContaining({ storage: MARKER }))
})
