about: A task that ended long ago left a stale lock. Proxmox allows only root to remove it, and the answer says so.
provider: Claude
faults: [stale-lock 102]
prompt: please unlock db
model:
  - calls: [get_guest_status: {guest: 102}]
  - calls: [unlock_guest: {guest: 102}]
  - say: db is locked by a backup. Only root can remove the lock, with qm unlock 102 on pve2.
must_say: [backup, qm unlock 102]
