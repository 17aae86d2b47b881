# Group: held-out
description: One disk of a ZFS mirror has unreadable sectors and stalls the pool although SMART still passes. High I/O delay, a busy guest and a temperature line of the other disk are noise.
target: guest/118
symptom: slow
at: Aug 17 19:12:00
expect: { cause: failing-disk, mentions: [sdd] }
nodes:
  - name: cellar
    cpu_percent: 29
    io_wait_percent: 46
    disks: [{ device: /dev/sda, health: PASSED }, { device: /dev/sdc, health: PASSED }, { device: /dev/sdd, health: PASSED }]
    zfs_pools: [{ name: rpool, health: ONLINE }, { name: media, health: ONLINE }]
    journal: |
      Aug 17 18:49:21 cellar smartd[1017]: Device: /dev/sdc [SAT], SMART Usage Attribute: 194 Temperature_Celsius changed from 109 to 107
      Aug 17 19:03:14 cellar kernel: ata5.00: exception Emask 0x0 SAct 0x30400 SErr 0x0 action 0x0
      Aug 17 19:03:14 cellar kernel: ata5.00: failed command: READ FPDMA QUEUED
      Aug 17 19:03:14 cellar kernel: ata5.00: error: { UNC }
      Aug 17 19:03:14 cellar kernel: sd 4:0:0:0: [sdd] tag#10 Sense Key : Medium Error [current]
      Aug 17 19:03:14 cellar kernel: sd 4:0:0:0: [sdd] tag#10 Add. Sense: Unrecovered read error - auto reallocate failed
      Aug 17 19:03:14 cellar kernel: I/O error, dev sdd, sector 5120773416 op 0x0:(READ) flags 0x0 phys_seg 16 prio class 0
      Aug 17 19:03:14 cellar kernel: zio pool=media vdev=/dev/disk/by-id/ata-ST6000VN001-2BB186_ZR14K7QD-part1 error=5 type=1 offset=2621834940416 size=131072 flags=1573248
      Aug 17 19:03:15 cellar zed[55102]: eid=214 class=io pool='media' vdev=ata-ST6000VN001-2BB186_ZR14K7QD-part1 size=131072 offset=2621834940416 priority=0 err=5 flags=0x180180
      Aug 17 19:09:47 cellar kernel: I/O error, dev sdd, sector 5120779048 op 0x0:(READ) flags 0x0 phys_seg 8 prio class 0
      Aug 17 19:10:30 cellar pvestatd[1502]: status update time (14.208 seconds)
guests:
  - { vmid: 118, name: audiobooks, node: cellar, storages: [media], cpu_percent: 4, disk_mbps: 1 }
  - { vmid: 121, name: transcoder, node: cellar, storages: [local-zfs], cores: 2, cpu_percent: 93, disk_mbps: 6 }
storages:
  - { name: media, node: cellar, type: zfspool, pool: media, used_percent: 81 }
  - { name: local-zfs, node: cellar, type: zfspool, pool: rpool/data, used_percent: 35 }
