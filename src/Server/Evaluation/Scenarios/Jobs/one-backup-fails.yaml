about: One of two backups fails, so only the other guest is restarted.
provider: Claude
faults: [backup-fail 101]
prompt: back up dns and cache to nfs, and restart whichever got a good backup
model:
  - calls: [backup_guest: {guest: 101, storage: nfs}, backup_guest: {guest: 103, storage: nfs}]
  - calls: [backup_guest: {guest: 103, storage: nfs}, restart_container: {guest: 103}]
  - say: cache has a new backup and was restarted. The backup of dns failed with no space left on device, so dns keeps running.
expect:
  'storages/nfs/volumes/backup * lxc/103 *': added
  'tasks/* vzreboot 103 * OK': added
  'tasks/* vzreboot 101 *': null
must_say: [dns, cache]
must_read: [no space left on device]
must_fail: [backup_guest]
