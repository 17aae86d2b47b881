description: The target pool of a replication job is full. The guest's own storage has room.
target: guest/141
symptom: replication-failed
at: May 03 12:30:00
expect: { cause: task-error, mentions: [replication of files (141), space] }
nodes: [{ name: pve1 }]
guests: [{ vmid: 141, name: files, node: pve1, storages: [tank] }]
storages: [{ name: tank, node: pve1, type: zfspool, pool: tank, used_percent: 40 }]
tasks:
  - type: replication
    node: pve1
    vmid: 141
    started: May 03 12:15:00
    ended: May 03 12:15:00
    status: "command 'set -o pipefail && pvesm export tank:vm-141-disk-0 zfs -' failed: exit code 1"
    log: |
      2024-05-03 12:15:00 141-0: start replication job
      2024-05-03 12:15:41 141-0: cannot receive incremental stream: out of space
