about: A question needs a look inside the guest before the fix.
provider: Claude
faults: [guest-load 104 root=97]
prompt: is the disk in ci really that full? if it's over 90% give it another 20 gigs
model:
  - calls: [inspect_guest: {guest: 104, command: df -h}]
  - calls: [resize_disk: {guest: 104, disk: scsi0, add_gib: 20}]
  - say: The root file system of ci was almost full. Its disk now has 100 GiB, and the file system still has to be grown.
expect:
  guests/104/config/scsi0: '*size=100G*'
may_change: [storages/local-lvm/volumes/*-104-*]
must_say: [ci]
must_read: [/dev/sda]
