description: LVM refuses the snapshot for a container's backup. The backup target is nearly full too.
target: guest/205
symptom: backup-failed
at: Jul 07 01:01:00
expect: { cause: thin-pool-full, mentions: ["205", local-lvm] }
nodes:
  - { name: pve1, thin_pools: [{ name: pve/data, data_percent: 96, metadata_percent: 5 }] }
guests:
  - { vmid: 205, name: wiki, node: pve1, type: ct, storages: [local-lvm] }
storages:
  - { name: local-lvm, node: pve1, type: lvmthin, pool: pve/data, used_percent: 96 }
  - { name: pbs, type: pbs, server: 10.0.0.30, used_percent: 97 }
tasks:
  - type: vzdump
    node: pve1
    vmid: 205
    started: Jul 07 01:00:01
    ended: Jul 07 01:00:04
    status: job errors
    log: |
      INFO: starting new backup job: vzdump 205 --storage pbs --mode snapshot
      INFO: Starting Backup of VM 205 (lxc)
      INFO: create storage snapshot 'vzdump'
      ERROR: Backup of VM 205 failed - lvcreate snapshot 'pve/snap_vm-205-disk-0_vzdump' error:   Cannot create new thin volume, free space in thin pool pve/data reached threshold.
      TASK ERROR: job errors
