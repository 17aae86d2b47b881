description: An interrupted backup left its lock. A console is open, and a job is backing up another guest.
target: guest/104
symptom: locked
at: Mar 15 09:00:00
expect: { cause: stale-lock, mentions: ["104"] }
nodes: [{ name: pve1 }]
guests:
  - { vmid: 104, name: nextcloud, node: pve1, lock: backup }
tasks:
  - { type: vzdump, node: pve1, vmid: 104, started: "Mar 15 03:00:00", ended: "Mar 15 03:04:00", status: unexpected status }
  - { type: vncproxy, node: pve1, vmid: 104, started: "Mar 15 08:55:00" }
  - { type: vzdump, node: pve1, started: "Mar 15 08:50:00", log: "INFO: Starting Backup of VM 110 (qemu)" }
