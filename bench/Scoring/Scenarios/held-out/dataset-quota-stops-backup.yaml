# Group: held-out
description: The ZFS dataset behind a backup directory reaches its quota. A guest agent error in another guest's backup and an offline ISO share are noise.
target: node/depot
symptom: backup-failed
at: Apr 19 01:53:00
expect: { cause: storage-full, mentions: [vault] }
nodes:
  - name: depot
    io_wait_percent: 14
    root_percent: 31
    zfs_pools: [{ name: bulk, health: ONLINE }]
    journal: |
      Apr 19 01:30:03 depot pvescheduler[90311]: INFO: Starting Backup of VM 401 (qemu)
      Apr 19 01:36:44 depot pvescheduler[90311]: INFO: Finished Backup of VM 401 (00:06:41)
      Apr 19 01:36:44 depot pvescheduler[90311]: INFO: Starting Backup of VM 407 (lxc)
      Apr 19 01:44:12 depot pvestatd[1388]: storage 'iso-share' is not online
      Apr 19 01:51:29 depot pvestatd[1388]: storage 'iso-share' is not online
      Apr 19 01:52:08 depot pvescheduler[90311]: INFO: Backup job finished with errors
      Apr 19 01:52:08 depot pvescheduler[90311]: job errors
guests:
  - { vmid: 401, name: accounting, node: depot, storages: [local-zfs] }
  - { vmid: 407, name: photos, node: depot, type: ct, storages: [local-zfs] }
storages:
  - { name: local-zfs, node: depot, type: zfspool, pool: rpool/data, used_percent: 57 }
  - { name: vault, node: depot, type: dir, path: /bulk/dumps, used_percent: 93 }
  - { name: iso-share, type: cifs, server: 10.4.0.61, path: /mnt/pve/iso-share, available: false }
tasks:
  - type: vzdump
    node: depot
    started: Apr 19 01:30:02
    ended: Apr 19 01:52:08
    status: job errors
    log: |
      INFO: starting new backup job: vzdump 401 407 --mode snapshot --compress zstd --storage vault --quiet 1
      INFO: Starting Backup of VM 401 (qemu)
      INFO: issuing guest-agent 'fs-freeze' command
      ERROR: VM 401 qmp command 'guest-fsfreeze-freeze' failed - got timeout
      INFO: archive file size: 21.37GB
      INFO: Finished Backup of VM 401 (00:06:41)
      INFO: Starting Backup of VM 407 (lxc)
      INFO: create storage snapshot 'vzdump'
      INFO: creating vzdump archive '/bulk/dumps/dump/vzdump-lxc-407-2026_04_19-01_36_44.tar.zst'
      INFO: zstd: error 70 : Write error : cannot write block : Disk quota exceeded
      INFO: cleanup temporary 'vzdump' snapshot
      ERROR: Backup of VM 407 failed - command 'set -o pipefail && tar cpf - --totals --one-file-system -p --sparse --numeric-owner --directory /mnt/vzsnap0 ./ | zstd '--threads=1' >/bulk/dumps/dump/vzdump-lxc-407-2026_04_19-01_36_44.tar.dat' failed: exit code 70
      INFO: Backup job finished with errors
      TASK ERROR: job errors
