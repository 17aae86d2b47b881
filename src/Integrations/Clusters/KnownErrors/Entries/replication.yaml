# Storage replication.

- id: replication-no-common-snapshot
  pattern: 'No common base (snapshot|to restore the job state)'
  appliesTo: [task, journal]
  specificity: 88
  title: No common replication snapshot
  cause: "The source and the target no longer have a snapshot in common, so replication cannot send only the changes. This often follows a rollback or a restore."
  nextStep: "Delete and re-create the replication job. This removes the outdated copy on the target and sends the disks in full again."
  command: 'pvesr status --guest {vmid}'
  sample: '102-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-102-disk-0'

- id: replication-unsupported-volume
  pattern: 'missing replicate feature on volume'
  appliesTo: [task]
  specificity: 84
  title: Volume cannot be replicated
  cause: "The guest has a volume on a storage without replication. Only local ZFS storages support it."
  nextStep: "Move the volume to ZFS, or set Skip replication for it."
  sample: 'missing replicate feature on volume ''local-lvm:vm-102-disk-1'''

- id: replication-target-modified
  pattern: 'destination \S+ has been modified|most recent snapshot of \S+ does not|destination has snapshots'
  appliesTo: [task]
  specificity: 84
  title: Replica was modified
  cause: "The copy on the target was changed or has other snapshots than the source, for example from a snapshot tool."
  nextStep: "Stop other tools from creating snapshots of the copy. Then delete and re-create the job, which replaces the copy with a full transfer."
  sample: '102-0: cannot receive incremental stream: destination rpool/data/vm-102-disk-0 has been modified'

- id: replication-stream-incomplete
  pattern: 'cannot receive.*(failed to read from stream|incomplete stream|checksum mismatch)'
  appliesTo: [task]
  specificity: 44
  title: Replication stream was interrupted
  cause: "The target received an incomplete or damaged ZFS stream, because the sender failed or the connection broke."
  nextStep: "Check the network between the nodes and `zpool status -v` on the source, then run the job again."
  sample: '102-0: cannot receive incremental stream: checksum mismatch or incomplete stream'

- id: replication-feature-mismatch
  pattern: 'pool must be upgraded to receive|stream has unsupported feature'
  appliesTo: [task]
  specificity: 82
  title: ZFS versions differ
  cause: "The target pool does not support a ZFS feature that the source uses."
  nextStep: "Update the target node, and compare the features of both pools with `zpool get all`. Enabling a pool feature cannot be undone."
  sample: '102-0: cannot receive new filesystem stream: pool must be upgraded to receive this stream.'

- id: replication-encrypted-dataset
  pattern: 'encrypted dataset \S+ may not be sent with properties'
  appliesTo: [task]
  specificity: 84
  title: Encrypted dataset cannot be sent
  cause: "Proxmox cannot replicate or migrate a natively encrypted ZFS dataset this way."
  nextStep: "Use backup and restore, or move the disk to an unencrypted dataset. A running VM without replication can be migrated online."
  sample: 'cannot send tank/enc/vm-102-disk-0@__migration__: encrypted dataset tank/enc/vm-102-disk-0 may not be sent with properties without the raw flag'

- id: replication-clock
  pattern: 'start time before last sync'
  appliesTo: [replication]
  specificity: 82
  title: Clock is behind the last replication
  cause: "The node's clock is earlier than the time of the last replication."
  nextStep: "Check the time synchronization on both nodes with `chronyc tracking`."
  sample: 'start time before last sync (1767000000 <= 1767003600) - abort sync'

- id: replication-lock-timeout
  pattern: 'can''t lock file ''\S*(pve-migrate-\d+|pvesr\.lck)'''
  appliesTo: [task]
  specificity: 78
  title: Replication or migration is still running
  cause: "Another replication or migration was still running and held the lock."
  nextStep: "Try again when it has finished. If this happens often, run the replication less frequently."
  sample: 'can''t lock file ''/var/lock/pve-manager/pve-migrate-102'' - got timeout'

- id: replication-not-a-target
  pattern: 'Cannot live-migrate replicated VM to node|replication job is marked for removal'
  appliesTo: [migration]
  specificity: 82
  title: Node is not a replication target
  cause: "The VM is replicated, but has no active replication job to the target node."
  nextStep: "Add a replication job to that node and let it run once, or migrate the VM while it is stopped."
  sample: 'TASK ERROR: Cannot live-migrate replicated VM to node ''pve3'' - not a replication target'
