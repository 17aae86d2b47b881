import { expect, vi } from 'vitest'
import { jarvis, listWith, proxmox, resources, setup } from './context.ts'
import { MARKER } from './ownership.ts'
import type { GuestType, Volume } from './proxmoxApi.ts'

/** Each role has its own VMID, counted from the start of the range. The last VMID is the restore drill's. */
const ROLES = [
  'power-qemu',
  'power-lxc',
  'settings-qemu',
  'settings-lxc',
  'copy-qemu',
  'copy-lxc',
  'backup-qemu',
  'backup-lxc',
  'restored-qemu',
  'restored-lxc',
  'agent-qemu',
  'deleted-qemu',
  'deleted-lxc',
  'errors-qemu',
  'reads-lxc',
  'windows-qemu',
  'template-lxc',
  'hardware-qemu',
  'hardware-lxc',
] as const

/** These roles borrow the restore drill's VMID, so their test files must remove the guest. */
type TemporaryRole = 'api-qemu' | 'ha-qemu' | 'job-lxc' | 'reused-qemu' | 'reused-lxc'

type Role = (typeof ROLES)[number] | TemporaryRole

interface CurrentStatus {
  readonly status: string
  readonly qmpstatus?: string
  readonly uptime?: number
  readonly pid?: number
  readonly maxmem?: number
}

export interface JarvisEvent {
  readonly type: string
  readonly summary: string
}

/** A guest of the suite. Its methods read Proxmox's state, unless they say otherwise. */
export class Guest {
  readonly vmid: number
  readonly name: string
  readonly type: GuestType
  node = resources.node

  constructor(role: Role) {
    const index = (ROLES as readonly Role[]).indexOf(role)
    this.vmid = index < 0 ? setup.range.last : setup.range.first + index
    this.name = `${MARKER}-${role}`
    this.type = role.endsWith('qemu') ? 'qemu' : 'lxc'
  }

  get path(): string {
    return `/nodes/${this.node}/${this.type}/${this.vmid}`
  }

  get storage(): string {
    return (this.type === 'qemu' ? resources.vmStorage : resources.containerStorage).storage
  }

  /** Runs a tool of Jarvis on this guest. */
  run<T = unknown>(tool: string, args = {}): Promise<T> {
    return jarvis.run(tool, { guest: this.vmid, ...args })
  }

  /** Creates the guest through Jarvis. A VM gets no operating system. */
  async create(storage = this.storage): Promise<void> {
    const { node, bridge, iso, containerTemplate: template } = resources
    const args = { node, bridge, name: this.name, new_vmid: this.vmid, storage }
    const size = { cores: 1, memory_mib: 256, disk_gib: 2 }
    if (this.type === 'qemu') {
      await jarvis.run('create_vm', { ...args, ...size, iso })
    } else {
      await jarvis.run('create_container', { ...args, ...size, template })
    }
    await this.waitUntilListed('stopped')
  }

  /** Waits until Jarvis lists the guest with this status. */
  async waitUntilListed(status: string): Promise<void> {
    const tool = this.type === 'qemu' ? 'get_vms' : 'get_containers'
    const find = async () => (await listWith<{ vmid: number }>(tool)).find(({ vmid }) => vmid === this.vmid)
    // Unlike expect.poll, this also works in hooks.
    await vi.waitFor(async () => expect(await find()).toMatchObject({ status, node: this.node }), {
      timeout: 120_000,
      interval: 500,
    })
  }

  /** Empties the CD drive directly in Proxmox. */
  async ejectIso(): Promise<void> {
    await proxmox.run('PUT', `${this.path}/config`, { ide2: 'none,media=cdrom' })
  }

  getConfig(): Promise<Record<string, string | number | undefined>> {
    return proxmox.get(`${this.path}/config`)
  }

  getCurrent(): Promise<CurrentStatus> {
    return proxmox.get(`${this.path}/status/current`)
  }

  async getStatus(): Promise<string> {
    const current = await this.getCurrent()
    return current.qmpstatus ?? current.status
  }

  async getSnapshots(): Promise<string[]> {
    const snapshots = await proxmox.get<{ name: string }[]>(`${this.path}/snapshot`)
    return snapshots.map(({ name }) => name).filter((name) => name !== 'current')
  }

  getBackups(): Promise<Volume[]> {
    return proxmox.listVolumes(this.node, resources.backupStorage, { content: 'backup', vmid: this.vmid })
  }

  /** The events that Jarvis logged about this guest. */
  getEvents(): Promise<readonly JarvisEvent[]> {
    const query = new URLSearchParams({
      cluster: setup.jarvis.cluster,
      target: `guest/${this.vmid}`,
      limit: '200',
    })
    return jarvis.request<{ items: JarvisEvent[] }>('GET', `/api/events?${query}`).then(({ items }) => items)
  }

  /** The alerts that Jarvis raised about this guest, apart from those about its load or its missing backups. */
  async getAlerts(): Promise<string[]> {
    const path = `/api/alerts?cluster=${setup.jarvis.cluster}&limit=200`
    const { items } = await jarvis.request<{ items: { target: string; kind: string; summary: string }[] }>(
      'GET',
      path,
    )
    return items
      .filter(
        ({ target, kind }) =>
          target === `guest/${this.vmid}` && !/cpu|memory|backup-(old|missing)/.test(kind),
      )
      .map(({ summary }) => summary)
  }
}
