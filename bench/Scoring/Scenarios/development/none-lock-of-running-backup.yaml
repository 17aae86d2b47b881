description: A long backup holds the lock, so the lock is not stale.
target: guest/104
symptom: locked
at: Mar 15 09:00:00
expect: { cause: none }
nodes: [{ name: pve1, io_wait_percent: 18 }]
guests:
  - { vmid: 104, name: nextcloud, node: pve1, lock: backup }
tasks:
  - { type: vzdump, node: pve1, started: "Mar 15 03:00:00", log: "INFO: Starting Backup of VM 104 (qemu)" }
