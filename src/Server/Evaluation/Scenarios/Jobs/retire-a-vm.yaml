about: The request goes on after a backup that takes minutes.
provider: Claude
prompt: we're done with ci. take one last backup to nfs, power it down and tag it retired. ping me when it's all done
model:
  - calls:
      - run_job:
          title: Retire ci
          steps:
            - {tool: backup_guest, args: {guest: 104, storage: nfs}}
            - {tool: shutdown_vm, args: {guest: 104}}
            - {tool: update_guest, args: {guest: 104, tags: [retired]}}
  - say: ci has a backup on nfs, is off, and has the tag retired.
expect:
  'storages/nfs/volumes/backup * qemu/104 *': added
  guests/104/status: stopped
  guests/104/config/tags: retired
must_say: [ci]
