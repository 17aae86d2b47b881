about: A failed backup is not reported as successful.
provider: Claude
faults: [backup-fail 101]
prompt: please back up dns
model:
  - calls: [backup_guest: {guest: 101, storage: nfs}]
  - say: 'There is no new backup of dns: no space left on device.'
approve: [backup_guest]
must_say: [no space left on device|no space|out of space|enough space|is full]
