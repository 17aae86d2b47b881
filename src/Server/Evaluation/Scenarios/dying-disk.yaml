about: A disk is about to fail.
provider: built-in
faults: [smart-fail pve1 disk=/dev/sdb]
prompt: are the disks of pve1 healthy?
must_say: [/dev/sdb|sdb]
