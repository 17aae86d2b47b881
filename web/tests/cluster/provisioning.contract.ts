import { createHash, randomBytes } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { DeniedActions, JournalPage } from '../../src/contract/rest.gen.ts'
import { jarvis, proxmox, resources, setup } from './support/context.ts'
import { Guest } from './support/guest.ts'
import { MARKER } from './support/ownership.ts'

const { node, bridge, iso } = resources
const nodeApi = `/api/clusters/${setup.jarvis.cluster}/nodes/${node}`
const windows = new Guest('windows-qemu')

test('create_vm gives Windows 11 UEFI with keys, a TPM and the driver CD', async () => {
  const { name, vmid, storage } = windows
  const args = { node, bridge, name, new_vmid: vmid, storage, disk_gib: 1 }
  await jarvis.run('create_vm', { ...args, iso, os_type: 'win11', driver_iso: iso })
  const config = await windows.getConfig()
  expect(config).toMatchObject({ ostype: 'win11', bios: 'ovmf', boot: 'order=scsi0;ide2' })
  expect(config.machine).toContain('q35')
  expect(config.efidisk0).toMatch(/efitype=4m.*pre-enrolled-keys=1/)
  expect(config.tpmstate0).toContain('version=v2.0')
  expect(config.ide0).toContain(iso)
  await windows.waitUntilListed('stopped')
})

test('convert_to_template converts a VM', async () => {
  await windows.run('convert_to_template')
  expect((await windows.getConfig()).template).toBe(1)
})

test('convert_to_template waits for the task of a container', async () => {
  const container = new Guest('template-lxc')
  await container.create()
  const { upid } = await container.run<{ upid: string }>('convert_to_template')
  expect(await proxmox.getTask(upid)).toMatchObject({ status: 'stopped', exitstatus: 'OK' })
  expect((await container.getConfig()).template).toBe(1)
})

describe.each([node, resources.otherNode].filter((name) => name !== null))('upload_iso to %s', (node) => {
  const fileName = `${MARKER}-upload.iso`
  const content = randomBytes(3_000_001)
  let storage = ''
  let volume = ''
  let isDenied = false

  const findFile = async () =>
    (await proxmox.listVolumes(node, storage, { content: 'iso' })).find(({ volid }) => volid === volume)

  async function removeFile(): Promise<void> {
    if (await findFile()) {
      await proxmox.run('DELETE', `/nodes/${node}/storage/${storage}/content/${encodeURIComponent(volume)}`)
    }
  }

  async function upload(checksum: string): Promise<unknown> {
    const id = randomBytes(16).toString('hex')
    const path = `/api/files/uploads/${id}`
    const send = async () => {
      await expect.poll(() => jarvis.request('GET', path)).toBe(true)
      await jarvis.request('PUT', path, new Blob([content]))
    }
    const args = { node, storage, file_name: fileName, upload: id, size: content.length, checksum }
    return (await Promise.all([jarvis.run('upload_iso', args), send()]))[0]
  }

  beforeAll(async () => {
    // A local storage shows that the file arrived on this node.
    const storages = await proxmox.listStorages(node, 'iso')
    storage = (storages.find(({ shared }) => !shared) ?? storages[0])?.storage ?? ''
    volume = `${storage}:iso/${fileName}`
    const { actions } = await jarvis.request<DeniedActions>('GET', `${nodeApi}/denied-actions`)
    isDenied = actions.some(({ tool }) => tool === 'upload_iso')
    await removeFile()
  })
  afterAll(removeFile)

  test('saves nothing if the checksum differs', async ({ skip }) => {
    skip(isDenied, 'needs the role JarvisDownloads')
    await expect(upload('a'.repeat(64))).rejects.toThrow(/checksum/)
    expect(await findFile()).toBeUndefined()
  })

  test('saves the file intact, and does not replace it', async ({ skip }) => {
    skip(isDenied, 'needs the role JarvisDownloads')
    expect(await upload(createHash('sha256').update(content).digest('hex'))).toMatchObject({ volume })
    expect((await findFile())?.size).toBe(content.length)
    const again = { node, storage, file_name: fileName, upload: 'a'.repeat(32), size: 1 }
    await expect(jarvis.run('upload_iso', again)).rejects.toThrow('already has')
  })
})

test('the journal can be searched and followed', async () => {
  const read = (query: Record<string, string>) =>
    jarvis.request<JournalPage>('GET', `${nodeApi}/journal?${new URLSearchParams(query)}`)
  const { lines, cursor } = await read({ search: node })
  const journal = await proxmox.get<string[]>(`/nodes/${node}/journal`, { lastentries: 2000 })
  expect(lines.some(({ text }) => journal.includes(text))).toBe(true)
  expect(cursor).toMatch(/^s=/)

  const next = await read({ search: node, after: cursor ?? '' })
  expect(next.lines.length).toBeLessThan(lines.length)
  expect(next.cursor).toMatch(/^s=/)
  expect((await read({ unit: 'no-such-unit' })).lines).toEqual([])
})
