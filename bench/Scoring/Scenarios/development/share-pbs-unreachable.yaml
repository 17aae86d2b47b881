description: The backup server refuses connections. The node's packages were upgraded an hour earlier.
target: guest/104
symptom: backup-failed
at: Feb 02 23:01:00
expect: { cause: share-lost, mentions: [pbs1] }
nodes: [{ name: pve1 }]
guests:
  - { vmid: 104, name: nextcloud, node: pve1 }
storages:
  - { name: pbs1, type: pbs, server: 10.0.0.30, available: false }
tasks:
  - type: vzdump
    node: pve1
    started: Feb 02 23:00:00
    ended: Feb 02 23:00:02
    status: "could not activate storage 'pbs1': pbs1: error fetching datastores - 500 Can't connect to 10.0.0.30:8007 (Connection refused)"
changes:
  - { at: "Feb 02 22:00:00", target: node/pve1, kind: packages, summary: Upgraded 1 package, diff: "+proxmox-backup-client 3.2.7-1" }
