description: The deletion of a snapshot that the storage does not have leaves a lock, and the next snapshot fails.
target: guest/202
symptom: locked
at: Oct 10 02:00:30
expect: { cause: stale-lock, mentions: ["202", "storage"] }
nodes: [{ name: pve1 }]
guests:
  - { vmid: 202, name: proxy, node: pve1, type: vm, lock: snapshot-delete }
tasks:
  - type: qmdelsnapshot
    vmid: 202
    node: pve1
    started: Oct 10 01:00:01
    ended: Oct 10 01:00:02
    status: "zfs error: could not find any snapshots to destroy; check snapshot names."
  - type: qmsnapshot
    vmid: 202
    node: pve1
    started: Oct 10 02:00:01
    ended: Oct 10 02:00:02
    status: VM is locked (snapshot-delete)
