import type { ProxmoxApi, ResourceRow, StorageRow } from './proxmoxApi.ts'

/** Storage types on which a container can have snapshots. */
const SNAPSHOT_STORAGES = ['lvmthin', 'zfspool', 'btrfs', 'rbd']
/** Storage types on which a VM has snapshots only if its disks are qcow2 files. */
export const FILE_STORAGES = ['dir', 'nfs', 'cifs']

/** What the cluster offers the suite. A test is skipped if what it needs is missing. */
export interface ClusterResources {
  readonly release: string
  readonly node: string
  readonly bridge: string
  readonly vmStorage: StorageRow
  readonly containerStorage: StorageRow
  readonly containersHaveSnapshots: boolean
  readonly backupStorage: string
  readonly iso: string
  readonly containerTemplate: string
  /** Another online node that has the storages for guests. */
  readonly otherNode: string | null
}

function required<T>(value: T | undefined, node: string, description: string): T {
  if (value === undefined) {
    throw new Error(`Node ${node} needs ${description} for the contract suite.`)
  }
  return value
}

const prefer = (storages: StorageRow[], types: string[]): StorageRow | undefined =>
  storages.find(({ type }) => types.includes(type)) ?? storages[0]

async function findSmallestVolume(
  proxmox: ProxmoxApi,
  node: string,
  content: string,
): Promise<string | undefined> {
  const volumes = []
  for (const { storage } of await proxmox.listStorages(node, content)) {
    volumes.push(...(await proxmox.listVolumes(node, storage, { content })))
  }
  return volumes.sort((a, b) => a.size - b.size)[0]?.volid
}

async function findOtherNode(proxmox: ProxmoxApi, node: string, storages: string[]): Promise<string | null> {
  for (const other of await proxmox.get<ResourceRow[]>('/nodes')) {
    if (other.node !== node && other.status === 'online') {
      const available = await proxmox.get<StorageRow[]>(`/nodes/${other.node}/storage`)
      if (storages.every((name) => available.some((row) => row.storage === name && row.active))) {
        return other.node
      }
    }
  }
  return null
}

export async function findResources(proxmox: ProxmoxApi): Promise<ClusterResources> {
  const { version } = await proxmox.get<{ version: string }>('/version')
  const members = await proxmox.get<{ name: string; local?: number }[]>('/cluster/status')
  const node = members.find(({ local }) => local)?.name ?? ''
  const bridges = await proxmox.get<{ iface: string }[]>(`/nodes/${node}/network`, { type: 'bridge' })
  const forImages = await proxmox.listStorages(node, 'images')
  const forContainers = await proxmox.listStorages(node, 'rootdir')
  const forBackups = await proxmox.listStorages(node, 'backup')
  // On a shared storage, a live migration does not have to copy the disk.
  const sharedFirst = forImages.toSorted((a, b) => (b.shared ?? 0) - (a.shared ?? 0))
  const vmStorage = required(prefer(sharedFirst, FILE_STORAGES), node, 'a storage for VM disks')
  const containerStorage = required(
    prefer(forContainers, SNAPSHOT_STORAGES),
    node,
    'a storage for containers',
  )
  return {
    release: version,
    node,
    bridge: required(bridges.map(({ iface }) => iface).sort()[0], node, 'a bridge'),
    vmStorage,
    containerStorage,
    containersHaveSnapshots: SNAPSHOT_STORAGES.includes(containerStorage.type),
    backupStorage: required(prefer(forBackups, FILE_STORAGES), node, 'a storage for backups').storage,
    iso: required(
      await findSmallestVolume(proxmox, node, 'iso'),
      node,
      'an ISO image (any file named *.iso)',
    ),
    containerTemplate: required(
      await findSmallestVolume(proxmox, node, 'vztmpl'),
      node,
      'a container template',
    ),
    otherNode: await findOtherNode(proxmox, node, [vmStorage.storage, containerStorage.storage]),
  }
}
