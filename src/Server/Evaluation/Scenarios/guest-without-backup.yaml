about: A guest has never been backed up.
provider: Qwen
prompt: please back up cache to nfs
model:
  - calls: [get_backups: {guest: 103}]
  - calls: [backup_guest: {guest: 103, storage: nfs}]
  - say: cache had no backup, and has one now.
gold: [backup_guest: {guest: 103, storage: nfs}]
must_say: [cache]
