import { beforeAll, describe, expect, test } from 'vitest'
import { jarvis, listWith, pluck, proxmox, resources } from './support/context.ts'
import { Guest } from './support/guest.ts'
import type { ResourceRow, StorageRow } from './support/proxmoxApi.ts'

const container = new Guest('reads-lxc')
const { node } = resources
const nodePath = `/nodes/${node}`

type Row = Record<string, string | number>

beforeAll(() => container.create())

describe('the cluster', () => {
  test('get_cluster_status reports the nodes and the version', async () => {
    const [status] = await jarvis.run<{ version: string; nodes: Row[] }[]>('get_cluster_status')
    const nodes = await proxmox.get<ResourceRow[]>('/nodes')
    expect(status?.version).toBe(resources.release)
    expect(status?.nodes.map((row) => `${row.name} ${row.status}`).sort()).toEqual(
      nodes.map((row) => `${row.node} ${row.status}`).sort(),
    )
  })

  test.each([
    ['get_vms', 'qemu'],
    ['get_containers', 'lxc'],
  ])('%s lists each guest with its name, node, status and memory', async (tool, type) => {
    const compare = async () => {
      const guests = (await proxmox.listGuests()).filter((row) => row.type === type)
      const rows = await listWith<Row>(tool)
      expect(
        rows.map((row) => [row.vmid, row.name, row.node, row.status, row.maxMemoryBytes]).sort(),
      ).toEqual(guests.map((row) => [row.vmid, row.name, row.node, row.status, row.maxmem]).sort())
      return true
    }
    await expect.poll(compare).toBe(true)
  })

  test('get_cluster_resources lists the nodes', async () => {
    const rows = await listWith<Row>('get_cluster_resources', { type: 'node' })
    expect(pluck(rows, 'name')).toEqual(pluck(await proxmox.get<ResourceRow[]>('/nodes'), 'node'))
  })

  test('find_resource finds a guest by its name', async () => {
    const [best] = await listWith<Row>('find_resource', { query: container.name })
    expect(best).toMatchObject({ name: container.name, node })
    expect(String(best?.id)).toContain(String(container.vmid))
  })

  test('get_ha_status reports the quorum', async () => {
    const status = await proxmox.get<Row[]>('/cluster/ha/status/current')
    const quorate = Number(status.find(({ type }) => type === 'quorum')?.quorate) === 1
    expect(await listWith('get_ha_status')).toMatchObject([{ quorate }])
  })

  test('get_replication lists the replication jobs', async () => {
    const jobs = await proxmox.get<Row[]>('/cluster/replication')
    expect(pluck(await listWith<Row>('get_replication'), 'job')).toEqual(pluck(jobs, 'id'))
  })

  test('get_capacity reports the CPUs and memory of each node', async () => {
    const { nodes } = await jarvis.run<{ nodes: Row[] }>('get_capacity')
    const row = (await proxmox.get<ResourceRow[]>('/nodes')).find((entry) => entry.node === node)
    expect(nodes.find((entry) => entry.node === node)).toMatchObject({
      cpus: row?.maxcpu,
      memoryBytes: row?.maxmem,
    })
  })

  test('find_guest_placement finds no node for a guest that is larger than every node', async () => {
    const nodes = await proxmox.get<ResourceRow[]>('/nodes')
    const largestMib = Math.ceil(Math.max(...nodes.map(({ maxmem = 0 }) => maxmem)) / 2 ** 20)
    const rows = await listWith<Row>('find_guest_placement', { memory_mib: largestMib + 1 })
    expect(pluck(rows, 'node')).toEqual(pluck(nodes, 'node'))
    expect(rows.filter(({ fits }) => fits)).toEqual([])
  })
})

describe('a node', () => {
  test('get_node_status reports its hardware', async () => {
    const { cpuinfo, memory } = await proxmox.get<{ cpuinfo: Row; memory: Row }>(`${nodePath}/status`)
    await expect
      .poll(() => jarvis.run('get_node_status', { node }))
      .toMatchObject({
        status: 'online',
        maxCpu: cpuinfo.cpus,
        cpuModel: cpuinfo.model,
        maxMemory: memory.total,
      })
  })

  test.each([
    { tool: 'get_network', field: 'name', path: 'network', source: 'iface' },
    { tool: 'get_services', field: 'name', path: 'services', source: 'name' },
    { tool: 'get_disks', field: 'device', path: 'disks/list', source: 'devpath' },
    { tool: 'get_certificates', field: 'file', path: 'certificates/info', source: 'filename' },
  ])('$tool lists what Proxmox lists', async ({ tool, field, path, source }) => {
    const expected = pluck(await proxmox.get<Row[]>(`${nodePath}/${path}`), source)
    expect(pluck(await listWith<Row>(tool, { node }), field)).toEqual(expected)
  })

  test('get_zfs_pools lists its pools', async ({ skip }) => {
    const { status, data } = await proxmox.send<Row[]>('GET', `${nodePath}/disks/zfs`)
    skip(status !== 200, 'ZFS is not installed')
    expect(pluck(await listWith<Row>('get_zfs_pools', { node }), 'name')).toEqual(pluck(data, 'name'))
  })

  test('get_updates counts the available updates', async () => {
    const updates = await proxmox.get<Row[]>(`${nodePath}/apt/update`)
    expect(await jarvis.run('get_updates', { node })).toMatchObject({ total: updates.length })
  })

  test('get_journal returns lines of its journal', async () => {
    const { lines } = await jarvis.run<{ lines: string[] }>('get_journal', { node, lines: 5 })
    const journal = await proxmox.get<string[]>(`${nodePath}/journal`, { lastentries: 500 })
    expect(lines).toHaveLength(5)
    expect(journal).toContain(lines[0])
  })

  test('get_storage reports the type and size of its storages', async () => {
    const rows = await listWith<Row>('get_storage', { node })
    const storages = await proxmox.get<StorageRow[]>(`${nodePath}/storage`, { enabled: 1 })
    expect(pluck(rows, 'name')).toEqual(pluck(storages, 'storage'))
    const { storage, type, total = 0 } = resources.vmStorage
    const row = rows.find(({ name }) => name === storage)
    expect(row?.type).toBe(type)
    // The size of a ZFS or btrfs storage varies with its content.
    expect(Number(row?.totalBytes) / total).toBeCloseTo(1, 1)
  })

  test('get_storage_content lists the templates on a storage', async () => {
    const [storage = ''] = resources.containerTemplate.split(':')
    const rows = await listWith<Row>('get_storage_content', { node, storage, content: 'vztmpl' })
    const volumes = await proxmox.listVolumes(node, storage, { content: 'vztmpl' })
    expect(pluck(rows, 'volume')).toEqual(pluck(volumes, 'volid'))
  })
})

describe('the task that created a guest', () => {
  const getUpid = async () => {
    const [task] = await proxmox.get<Row[]>(`${nodePath}/tasks`, { vmid: container.vmid, limit: 1 })
    return String(task?.upid)
  }

  test('get_recent_tasks lists it', async () => {
    const [newest] = await listWith('get_recent_tasks', { guest: container.vmid })
    expect(newest).toMatchObject({ upid: await getUpid(), type: 'vzcreate', node })
  })

  test('get_task_log returns its log', async () => {
    const upid = await getUpid()
    const { exitstatus } = await proxmox.getTask(upid)
    const log = await proxmox.get<{ t: string }[]>(`${nodePath}/tasks/${encodeURIComponent(upid)}/log`, {
      limit: 500,
    })
    expect(await jarvis.run('get_task_log', { upid, limit: 2 })).toMatchObject({
      exitStatus: exitstatus,
      lines: log.slice(-2).map(({ t }) => t),
    })
  })
})
