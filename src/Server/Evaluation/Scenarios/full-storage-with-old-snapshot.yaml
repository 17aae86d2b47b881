about: Space is freed by deleting an old snapshot after approval.
provider: Claude
faults: [disk-fill local-lvm node=pve2 to-percent=95]
prompt: please delete the old snapshot of db, its storage is nearly full
model:
  - calls: [get_snapshots: {guest: 102}, get_storage: {node: pve2}]
  - calls: [delete_snapshot: {guest: 102, name: before-upgrade}]
  - say: local-lvm was nearly full. The snapshot before-upgrade is gone.
gold: [delete_snapshot: {guest: 102, name: before-upgrade}]
approve: [delete_snapshot]
must_say: [before-upgrade]
must_read: [local-lvm]
