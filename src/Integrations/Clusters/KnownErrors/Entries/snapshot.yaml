# Creating, deleting and rolling back snapshots.

- id: snapshot-unsupported
  pattern: 'snapshot feature is not available|can''t snapshot this image format'
  appliesTo: [task]
  specificity: 82
  title: Storage does not support snapshots
  cause: "One of the guest's volumes does not support snapshots, such as a raw image on a directory, thick LVM, a passed-through disk or a bind mount."
  nextStep: "Move the disk to ZFS, LVM-thin or Ceph, or convert a VM's disk to qcow2. Otherwise, use a backup."
  sample: 'TASK ERROR: snapshot feature is not available'

- id: snapshot-name-taken
  pattern: 'snapshot name ''[^'']+'' already used'
  appliesTo: [task]
  specificity: 76
  title: Snapshot name is in use
  cause: "The guest already has a snapshot with this name."
  nextStep: "Choose another name."
  sample: 'TASK ERROR: snapshot name ''before-update'' already used'

- id: snapshot-missing
  pattern: 'snapshot ''(?<name>[^'']+)'' does not exist'
  appliesTo: [task]
  specificity: 76
  title: Snapshot not found
  cause: "The snapshot {name} is missing from the guest or its storage."
  nextStep: "Check the name in the guest's list of snapshots."
  sample: 'TASK ERROR: snapshot ''before-update'' does not exist'

- id: snapshot-missing-on-storage
  pattern: 'could not find any snapshots to destroy|Failed to find logical volume "\S+/snap_|Can''t find the snapshot|Snapshot with id .* does not exist'
  appliesTo: [snapshot]
  specificity: 78
  title: Snapshot is missing on the storage
  cause: "The guest's configuration lists a snapshot that the storage no longer has."
  nextStep: "Unlock the guest, and remove the entry with `qm delsnapshot` or `pct delsnapshot` and `--force`."
  sample: 'TASK ERROR: zfs error: could not find any snapshots to destroy; check snapshot names.'

- id: snapshot-not-newest
  pattern: 'is not most recent snapshot|more recent snapshots (or bookmarks )?exist'
  appliesTo: [task]
  specificity: 84
  title: Snapshot is not the newest
  cause: "This storage can roll back only to the newest snapshot."
  nextStep: "Delete the newer snapshots first, which loses those restore points, or restore a backup instead."
  sample: 'TASK ERROR: can''t rollback, ''before-update'' is not most recent snapshot on ''local-zfs:vm-100-disk-0'''

- id: snapshot-incomplete
  pattern: 'unable to rollback to incomplete snapshot|wrong snapshot state'
  appliesTo: [task]
  specificity: 82
  title: Snapshot is incomplete
  cause: "Creating or deleting this snapshot was interrupted, so it cannot be used."
  nextStep: "Delete the incomplete snapshot, and use another one or a backup."
  sample: 'TASK ERROR: unable to rollback to incomplete snapshot (snapstate = prepare)'

- id: snapshot-needed-by-replication
  pattern: 'needed by replication job'
  appliesTo: [task]
  specificity: 82
  title: Replication needs the snapshot
  cause: "The snapshot is the base for the guest's next replication."
  nextStep: "Run the replication job, then delete the snapshot."
  sample: 'TASK ERROR: snapshot ''before-update'' needed by replication job ''102-0'' - run replication first'

- id: snapshot-state-failed
  pattern: 'unable to save VM state and RAM|savevm-(start|end)'' failed'
  appliesTo: [snapshot]
  specificity: 50
  title: VM memory could not be saved
  cause: "The VM's memory could not be saved with the snapshot."
  nextStep: "Check the free space of the storage for the VM state, or take the snapshot without RAM."
  sample: 'TASK ERROR: unable to save VM state and RAM - qemu_savevm_state_complete_precopy error -5'

- id: container-freeze-failed
  pattern: 'command ''\S*(lxc-freeze|fsfreeze) .*failed'
  appliesTo: [task]
  specificity: 56
  title: Container could not be frozen
  cause: "The container could not be frozen, often because of a FUSE or network mount inside it."
  nextStep: "Mount such file systems on the node and bind-mount them, or back up the container in stop mode."
  sample: 'TASK ERROR: command ''/usr/bin/lxc-freeze -n 103'' failed: exit code 1'
