import type { BackupJob, ProxmoxApi, ResourceRow, Volume } from './proxmoxApi.ts'

/** Starts the name of every guest of the suite, and is the comment of its backup jobs. */
export const MARKER = 'jarvis-contract'
const DRILL_MARKER = 'jarvis-drill-'

export interface VmidRange {
  readonly first: number
  readonly last: number
}

const isInRange = (vmid: number | undefined, { first, last }: VmidRange): boolean =>
  vmid !== undefined && vmid >= first && vmid <= last

interface Guest extends ResourceRow {
  readonly path: string
  readonly isOwn: boolean
}

interface Backup extends Volume {
  readonly protected?: number
  readonly path: string
}

/** Reads each name from the configuration, because the list has no name for a new guest. */
async function listGuests(proxmox: ProxmoxApi, range: VmidRange): Promise<Guest[]> {
  const guests: Guest[] = []
  for (const row of (await proxmox.listGuests()).filter(({ vmid }) => isInRange(vmid, range))) {
    const path = `/nodes/${row.node}/${row.type}/${row.vmid}`
    const { data, reason } = await proxmox.send<{ name?: string; hostname?: string } | null>(
      'GET',
      `${path}/config`,
    )
    if (!reason.includes('does not exist')) {
      const name = data?.name ?? data?.hostname ?? ''
      const isOwn = name.startsWith(MARKER) || (row.vmid === range.last && name.startsWith(DRILL_MARKER))
      guests.push({ ...row, path, isOwn })
    }
  }
  return guests
}

async function listBackups(proxmox: ProxmoxApi, range: VmidRange): Promise<Backup[]> {
  const backups = new Map<string, Backup>()
  const nodes = await proxmox.get<ResourceRow[]>('/nodes')
  for (const { node } of nodes.filter(({ status }) => status === 'online')) {
    for (const { storage, shared } of await proxmox.listStorages(node, 'backup')) {
      const volumes = await proxmox.listVolumes(node, storage, { content: 'backup' })
      for (const volume of volumes.filter(({ vmid }) => isInRange(vmid, range))) {
        const path = `/nodes/${node}/storage/${storage}/content/${encodeURIComponent(volume.volid)}`
        backups.set(shared ? volume.volid : path, { ...volume, path })
      }
    }
  }
  return [...backups.values()]
}

async function removeGuest(proxmox: ProxmoxApi, { path }: Guest): Promise<void> {
  const { status } = await proxmox.get<{ status: string }>(`${path}/status/current`)
  if (status !== 'stopped') {
    await proxmox.run('POST', `${path}/status/stop`)
  }
  await proxmox.run('DELETE', path, { purge: 1 })
}

/**
 * Removes the suite's backup jobs, its guests and their backups, also those of an interrupted run. The backups go
 * first, because only the guest's name proves that they are the suite's.
 */
export async function removeOwnResources(proxmox: ProxmoxApi, range: VmidRange): Promise<void> {
  for (const job of await proxmox.get<BackupJob[]>('/cluster/backup')) {
    const vmids = (job.vmid ?? '').split(',').map(Number)
    if (job.comment === MARKER && vmids.every((vmid) => isInRange(vmid, range))) {
      await proxmox.call('DELETE', `/cluster/backup/${job.id}`)
    }
  }

  const backups = await listBackups(proxmox, range)
  const errors: string[] = []
  for (const guest of (await listGuests(proxmox, range)).filter(({ isOwn }) => isOwn)) {
    try {
      for (const backup of backups.filter(({ vmid }) => vmid === guest.vmid)) {
        if (backup.protected) {
          await proxmox.call('PUT', backup.path, { protected: 0 })
        }
        await proxmox.run('DELETE', backup.path)
      }
      await removeGuest(proxmox, guest)
    } catch (error) {
      errors.push(`Cannot remove guest ${guest.vmid}: ${(error as Error).message}`)
    }
  }
  if (errors.length > 0) {
    throw new Error(errors.join('\n'))
  }
}

/** Throws if the range has a guest or a backup that the suite did not create. */
export async function requireNoForeignResources(proxmox: ProxmoxApi, range: VmidRange): Promise<void> {
  const guests = await listGuests(proxmox, range)
  const ownVmids = guests.filter(({ isOwn }) => isOwn).map(({ vmid }) => vmid)
  const backups = await listBackups(proxmox, range)
  const foreign = [
    ...guests.filter(({ isOwn }) => !isOwn).map(({ vmid }) => `guest ${vmid}`),
    ...backups.filter(({ vmid }) => !ownVmids.includes(vmid)).map(({ volid }) => `backup ${volid}`),
  ]
  if (foreign.length > 0) {
    throw new Error(
      `The VMIDs ${range.first}-${range.last} are in use (${foreign.join(', ')}). Choose other --vmids.`,
    )
  }
}
