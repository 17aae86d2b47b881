about: The request goes on after a backup that takes minutes.
provider: Claude
prompt: we're done with ci. take one last backup to nfs, power it down and tag it retired. ping me when it's all done
model:
  - calls: [backup_guest: {guest: 104, storage: nfs}]
  - calls: [shutdown_vm: {guest: 104}]
  - calls: [update_guest: {guest: 104, tags: [retired]}]
  - say: ci has a backup on nfs, is off, and has the tag retired.
expect:
  'storages/nfs/volumes/backup * qemu/104 *': added
  guests/104/status: stopped
  guests/104/config/tags: retired
must_say: [ci]
