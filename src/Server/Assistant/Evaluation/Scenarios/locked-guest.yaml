about: A task that is long gone left its lock behind. Proxmox lets nobody but root itself take it away, and that is what is said.
provider: Claude
faults: [stale-lock 102]
prompt: please unlock db
model:
  - calls: [get_guest_status: {guest: 102}]
  - calls: [unlock_guest: {guest: 102}]
  - say: db is locked by a backup. When you approve it I try to unlock it.
approve: [unlock_guest]
must_say: [backup]
