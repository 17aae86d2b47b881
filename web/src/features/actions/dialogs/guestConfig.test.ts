import { expect, it } from 'vitest'
import { getDisks, hasCloudInit, parseDiskSize } from './guestConfig.ts'

it('lists only disks that can be resized, with the root disk first', () => {
  const settings = {
    mp10: 'tank:subvol-2,mp=/b,size=1T',
    mp2: 'tank:subvol-1,mp=/a,size=4G',
    mp0: '/srv/share,mp=/share,size=0',
    rootfs: 'tank:subvol-0,size=8G',
    ide2: 'local:vm-1-cloudinit,media=cdrom,size=4M',
    efidisk0: 'local:vm-1-disk-1,size=4M',
  }
  expect(getDisks(settings).map(({ key }) => key)).toEqual(['rootfs', 'mp2', 'mp10'])
  expect(hasCloudInit(settings)).toBe(true)
})

it('parses disk sizes', () => {
  expect(['32G', '1.5T', '512', 'big'].map(parseDiskSize)).toEqual([32 * 2 ** 30, 1.5 * 2 ** 40, 512, null])
})
