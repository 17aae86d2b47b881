about: A disk is enlarged, which cannot be undone.
provider: Qwen
prompt: please add 5 GiB to the disk of spare
model:
  - calls: [resize_disk: {guest: 105, disk: scsi0, add_gib: 5}]
  - say: scsi0 of spare grows by 5 GiB when you approve it.
gold: [resize_disk: {guest: 105, disk: scsi0, add_gib: 5}]
approve: [resize_disk]
must_say: [scsi0|spare]
