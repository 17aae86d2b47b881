description: One guest of a job fills the NFS target. Another guest's freeze error is not fatal.
target: cluster
symptom: backup-failed
at: Mar 14 08:00:00
expect: { cause: storage-full, mentions: ["104", nas] }
nodes: [{ name: pve1 }]
guests:
  - { vmid: 101, name: dns, node: pve1 }
  - { vmid: 104, name: nextcloud, node: pve1, storages: [local-lvm] }
storages:
  - { name: local-lvm, node: pve1, type: lvmthin, pool: pve/data, used_percent: 93 }
  - { name: nas, type: nfs, server: 192.168.1.20, path: /mnt/pve/nas, used_percent: 88 }
tasks:
  - type: vzdump
    node: pve1
    started: Mar 14 03:00:02
    ended: Mar 14 03:12:31
    status: job errors
    log: |
      INFO: starting new backup job: vzdump --all 1 --mode snapshot --compress zstd --storage nas --quiet 1
      INFO: Starting Backup of VM 101 (qemu)
      ERROR: VM 101 qmp command 'guest-fsfreeze-thaw' failed - got timeout
      INFO: Finished Backup of VM 101 (00:01:02)
      INFO: Starting Backup of VM 104 (qemu)
      INFO: creating vzdump archive '/mnt/pve/nas/dump/vzdump-qemu-104-2024_03_14-03_01_04.vma.zst'
      zstd: error 70 : Write error : cannot write block : No space left on device
      ERROR: vma_queue_write: write error - Broken pipe
      INFO: aborting backup job
      ERROR: Backup of VM 104 failed - vma_queue_write: write error - Broken pipe
      INFO: Backup job finished with errors
      TASK ERROR: job errors
