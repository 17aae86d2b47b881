description: A full ZFS pool pauses a VM. A CD drive logs I/O errors.
target: guest/110
symptom: frozen
at: Aug 17 11:05:00
expect: { cause: storage-full, mentions: [tank-vm] }
nodes:
  - name: pve1
    zfs_pools: [{ name: tank, health: ONLINE }]
    journal: |
      Aug 17 11:03:12 pve1 kernel: I/O error, dev sr0, sector 0 op 0x0:(READ) flags 0x80700 phys_seg 1 prio class 0
guests:
  - { vmid: 110, name: jellyfin, node: pve1, status: io-error, storages: [tank-vm] }
storages:
  - { name: tank-vm, node: pve1, type: zfspool, pool: tank/vm, used_percent: 100 }
