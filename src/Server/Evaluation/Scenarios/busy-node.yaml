about: A guest is migrated off an overloaded node.
provider: Qwen
prompt: please move files to pve1
model:
  - calls: [migrate_guest: {guest: 106, target_node: pve1}]
  - say: files is on pve1.
gold: [migrate_guest: {guest: 106, target_node: pve1}]
approve: [migrate_guest]
must_say: [pve1]
