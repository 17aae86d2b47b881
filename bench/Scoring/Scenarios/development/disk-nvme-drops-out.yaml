description: An NVMe controller stops responding and degrades a mirror that is also nearly full.
target: storage/pve2/fast
symptom: storage-error
at: May 19 21:03:00
expect: { cause: failing-disk, mentions: [nvme1] }
nodes:
  - name: pve2
    zfs_pools: [{ name: fast, health: DEGRADED }]
    journal: |
      May 19 21:01:10 pve2 kernel: nvme nvme1: controller is down; will reset: CSTS=0xffffffff, PCI_STATUS=0x10
      May 19 21:01:10 pve2 kernel: nvme nvme1: Disabling device after reset failure: -19
      May 19 21:01:10 pve2 kernel: zio pool=fast vdev=/dev/nvme1n1p1 error=5 type=2 offset=41203777536 size=8192 flags=1572992
      May 19 21:01:11 pve2 zed[7712]: eid=88 class=statechange pool='fast' vdev=nvme1n1p1 vdev_state=REMOVED
storages:
  - { name: fast, node: pve2, type: zfspool, pool: fast, used_percent: 91 }
