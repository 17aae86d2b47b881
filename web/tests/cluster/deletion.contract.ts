import { describe, expect, test } from 'vitest'
import { jarvis, listWith, proxmox, resources, setup } from './support/context.ts'
import { Guest } from './support/guest.ts'
import { MARKER } from './support/ownership.ts'
import type { BackupJob } from './support/proxmoxApi.ts'

const { backupStorage: storage } = resources
const passphrase = setup.passphrase ?? ''

describe.skipIf(!passphrase).each([new Guest('deleted-qemu'), new Guest('deleted-lxc')])(
  'a $type guest',
  (guest) => {
    let id = ''
    let network: unknown

    test('delete_guest backs it up, and deletes it with the job that lists only it', async () => {
      await guest.create()
      network = (await guest.getConfig()).net0
      const job = `${MARKER}-${guest.vmid}`
      const settings = {
        id: job,
        vmid: guest.vmid,
        storage,
        schedule: 'sun 03:00',
        enabled: 0,
        comment: MARKER,
      }
      await proxmox.call('POST', '/cluster/backup', settings)
      const args = { guest: guest.vmid, confirm_name: guest.name, storage }
      expect((await jarvis.plan('delete_guest', args)).changes).toContainEqual(
        expect.objectContaining({ what: `Backup job “${MARKER}”`, after: 'deleted: it has no other guest' }),
      )

      id = (await jarvis.runWithPassphrase<{ id: string }>('delete_guest', args, passphrase)).id

      expect((await proxmox.send('GET', `${guest.path}/config`)).reason).toContain('does not exist')
      expect(await guest.getBackups()).toMatchObject([{ protected: 1 }])
      expect((await proxmox.get<BackupJob[]>('/cluster/backup')).map((row) => row.id)).not.toContain(job)
    })

    test('get_deleted_guests lists it with its final backup', async () => {
      const [backup] = await guest.getBackups()
      expect(await listWith('get_deleted_guests')).toContainEqual(
        expect.objectContaining({ id, vmid: guest.vmid, volume: backup?.volid }),
      )
    })

    test('restore_deleted_guest restores it with its ID and MAC address', async () => {
      await jarvis.run('restore_deleted_guest', { id })
      expect((await guest.getConfig()).net0).toBe(network)
      expect(await guest.getStatus()).toBe('stopped')
      expect(await guest.getAlerts()).toEqual([])
    })

    test('delete_final_backup deletes the protected backup', async () => {
      await jarvis.runWithPassphrase('delete_final_backup', { id }, passphrase)
      expect(await guest.getBackups()).toEqual([])
    })
  },
)
