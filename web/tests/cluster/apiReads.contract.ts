import { expect, test } from 'vitest'
import { jarvis, listWith, pluck, proxmox, resources } from './support/context.ts'

type Row = Record<string, string | number>

interface Answer<T> {
  readonly node: string | null
  readonly vmid: number | null
  readonly data: T
}

test('proxmox_get returns what Proxmox does, with the chosen fields and parameters', async () => {
  const fields = ['storage', 'type', 'path']
  const [answer] = await listWith<Answer<Row[]>>('proxmox_get', {
    path: '/storage',
    params: { type: 'dir' },
    fields,
  })
  const storages = (await proxmox.get<Row[]>('/storage')).filter((row) => row.type === 'dir')
  expect(answer?.data).toHaveLength(storages.length)
  expect(answer?.data).toEqual(
    expect.arrayContaining(storages.map(({ storage, type, path }) => ({ storage, type, path }))),
  )
})

test('proxmox_get reads every online node with *', async () => {
  const answers = await listWith<Answer<Row>>('proxmox_get', { path: '/nodes/*/dns' })
  const nodes = (await proxmox.get<Row[]>('/nodes')).filter((row) => row.status === 'online')
  expect(pluck(answers, 'node')).toEqual(pluck(nodes, 'node'))
  for (const { node, data } of answers) {
    expect(data).toEqual(await proxmox.get(`/nodes/${node}/dns`))
  }
})

test('proxmox_get refuses a read that returns secrets', async () => {
  await expect(jarvis.run('proxmox_get', { path: `/nodes/${resources.node}/report` })).rejects.toThrow(
    'whole configuration files',
  )
})

test("search_proxmox_api finds reads and writes in the node's schema", async () => {
  const rows = await listWith<Row>('search_proxmox_api', { query: '/nodes/{node}/qemu/{vmid}/config' })
  expect(pluck(rows, 'method')).toEqual(expect.arrayContaining(['GET', 'PUT']))
  expect(rows.find((row) => row.method === 'GET')?.tool).toBe('proxmox_get')
})
