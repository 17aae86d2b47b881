description: A thin pool runs out of data space. The I/O errors are on thin volumes, not on a disk.
target: guest/102
symptom: frozen
at: Feb 11 16:44:00
expect: { cause: thin-pool-full, mentions: [local-lvm, pve/data] }
nodes:
  - name: pve1
    io_wait_percent: 38
    thin_pools: [{ name: pve/data, data_percent: 100, metadata_percent: 4.1 }]
    journal: |
      Feb 11 16:41:50 pve1 kernel: device-mapper: thin: 252:4: reached low water mark for data device: sending event.
      Feb 11 16:41:50 pve1 kernel: device-mapper: thin: 252:4: switching pool to out-of-data-space (queue IO) mode
      Feb 11 16:42:52 pve1 kernel: device-mapper: thin: 252:4: switching pool to out-of-data-space (error IO) mode
      Feb 11 16:42:52 pve1 kernel: Buffer I/O error on device dm-9, logical block 1081344
guests:
  - { vmid: 102, name: db, node: pve1, status: io-error, storages: [local-lvm] }
storages:
  - { name: local-lvm, node: pve1, type: lvmthin, pool: pve/data, used_percent: 100 }
