# Group: held-out
description: A thin pool runs out of metadata space while its data is two thirds full. The resulting block errors look like a bad disk, and a package upgrade is noise.
target: guest/152
symptom: frozen
at: Jun 23 09:48:30
expect: { cause: thin-pool-full }
nodes:
  - name: hv-b
    io_wait_percent: 27
    disks: [{ device: /dev/sda, health: PASSED }, { device: /dev/nvme0n1, health: PASSED }]
    thin_pools:
      - { name: pve/data, data_percent: 22, metadata_percent: 2 }
      - { name: vg-fast/guests, data_percent: 66, metadata_percent: 100 }
    journal: |
      Jun 23 09:24:10 hv-b dmeventd[611]: WARNING: Thin pool vg--fast-guests-tpool metadata is now 95.31% full.
      Jun 23 09:31:55 hv-b systemd[1]: Reloading.
      Jun 23 09:46:51 hv-b kernel: device-mapper: thin: No free metadata blocks
      Jun 23 09:46:51 hv-b kernel: device-mapper: thin: 252:9: switching pool to read-only mode
      Jun 23 09:46:53 hv-b kernel: EXT4-fs warning (device dm-14): ext4_end_bio:342: I/O error 10 writing to inode 393611 starting block 1804233)
      Jun 23 09:46:53 hv-b kernel: Buffer I/O error on device dm-14, logical block 1804233
      Jun 23 09:46:58 hv-b kernel: Aborting journal on device dm-14-8.
      Jun 23 09:46:58 hv-b kernel: EXT4-fs (dm-14): Remounting filesystem read-only
guests:
  - { vmid: 152, name: gitea, node: hv-b, type: ct, storages: [fast-thin] }
  - { vmid: 160, name: recorder, node: hv-b, storages: [local-lvm], cpu_percent: 55, disk_mbps: 14 }
storages:
  - { name: local-lvm, node: hv-b, type: lvmthin, pool: pve/data, used_percent: 22 }
  - { name: fast-thin, node: hv-b, type: lvmthin, pool: vg-fast/guests, used_percent: 66 }
changes:
  - { at: "Jun 23 09:31:58", target: node/hv-b, kind: packages, summary: Upgraded 2 packages, diff: "+curl 7.88.1-10+deb12u12\n+tzdata 2025b-0+deb12u1" }
