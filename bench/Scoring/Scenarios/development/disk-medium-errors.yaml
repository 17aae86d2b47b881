description: A SATA disk has unreadable sectors on kernel 5.4, which causes I/O delay. A neighbor is moderately busy.
target: guest/102
symptom: slow
at: Dec 01 09:30:00
expect: { cause: failing-disk, mentions: [sdb] }
nodes:
  - name: pve1
    io_wait_percent: 44
    disks: [{ device: /dev/sda, health: PASSED }, { device: /dev/sdb, health: PASSED }]
    journal: |
      Dec 01 09:27:03 pve1 kernel: ata2.00: failed command: READ FPDMA QUEUED
      Dec 01 09:27:03 pve1 kernel: ata2.00: error: { UNC }
      Dec 01 09:27:03 pve1 kernel: sd 1:0:0:0: [sdb] tag#12 Sense Key : Medium Error [current]
      Dec 01 09:27:03 pve1 kernel: blk_update_request: I/O error, dev sdb, sector 88211456 op 0x0:(READ) flags 0x0 phys_seg 8 prio class 0
guests:
  - { vmid: 102, name: db, node: pve1, storages: [hdd], disk_mbps: 1 }
  - { vmid: 103, name: torrent, node: pve1, storages: [hdd], disk_mbps: 35 }
storages:
  - { name: hdd, node: pve1, type: dir, path: /mnt/hdd, used_percent: 80 }
