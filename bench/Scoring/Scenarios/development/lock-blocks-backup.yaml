description: A leftover snapshot lock makes a container's backup fail. The target is nearly full.
target: guest/202
symptom: backup-failed
at: Oct 10 01:00:30
expect: { cause: stale-lock, mentions: ["202"] }
nodes: [{ name: pve1 }]
guests:
  - { vmid: 202, name: proxy, node: pve1, type: ct, lock: snapshot-delete }
storages:
  - { name: nas, type: nfs, used_percent: 99 }
tasks:
  - type: vzdump
    node: pve1
    started: Oct 10 01:00:01
    ended: Oct 10 01:00:02
    status: job errors
    log: |
      INFO: starting new backup job: vzdump 202 --storage nas
      INFO: Starting Backup of VM 202 (lxc)
      ERROR: Backup of VM 202 failed - CT is locked (snapshot-delete)
      TASK ERROR: job errors
