import { expect, it } from 'vitest'
import type { PendingConfigEntry } from '../../../contract/rest.gen.ts'
import { toHardwareRows } from './hardware.ts'

const entry = (
  key: string,
  value: string | null,
  changes: Partial<PendingConfigEntry> = {},
): PendingConfigEntry => ({
  key,
  value,
  pending: null,
  pendingDelete: false,
  ...changes,
})

it.each([
  ['memory', 'current=8192', 'Memory', '8.0 GiB'],
  ['balloon', '0', 'Minimum memory', 'Ballooning disabled'],
  [
    'scsi0',
    'tank:vm-100-disk-0,size=32G,ssd=1',
    'Hard disk (scsi0)',
    '32.0 GiB on tank (vm-100-disk-0), ssd=1',
  ],
  ['ide2', 'none,media=cdrom', 'CD/DVD drive (ide2)', 'No media'],
  ['mp0', '/srv/media,mp=/media', 'Mount point (mp0)', '/srv/media, mounted at /media'],
  [
    'net0',
    'virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=20',
    'Network device (net0)',
    'virtio, bridge vmbr0, VLAN 20, MAC BC:24:11:00:00:01',
  ],
  [
    'net1',
    'name=eth1,bridge=vmbr0,hwaddr=BC:24:11:00:00:02,ip=dhcp',
    'Network device (net1)',
    'eth1, bridge vmbr0, DHCP, MAC BC:24:11:00:00:02',
  ],
  ['agent', 'enabled=1,fstrim_cloned_disks=1', 'QEMU guest agent', 'Yes, fstrim_cloned_disks=1'],
  ['hookscript', 'local:snippets/hook.sh', 'hookscript', 'local:snippets/hook.sh'],
])('describes %s: %s', (key, raw, label, value) => {
  expect(toHardwareRows([entry(key, raw)])).toMatchObject([{ label, value, pending: null }])
})

it('marks changed, added and removed settings, in display order', () => {
  const rows = toHardwareRows([
    entry('cores', null, { pending: '4' }),
    entry('memory', '8192', { pending: '12288' }),
    entry('onboot', '1', { pendingDelete: true }),
    entry('vmgenid', 'c5f1'),
  ])
  expect(rows).toMatchObject([
    { key: 'memory', section: 'hardware', value: '8.0 GiB', pending: '12.0 GiB' },
    { key: 'cores', section: 'hardware', value: null, pending: '4' },
    { key: 'onboot', section: 'options', value: 'Yes', pending: 'Will be removed' },
  ])
})
