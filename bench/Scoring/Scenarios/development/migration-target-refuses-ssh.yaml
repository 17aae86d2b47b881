description: The target of a migration refuses SSH. The guest's disks are on a healthy share.
target: guest/140
symptom: unspecified
at: May 02 12:30:00
expect: { cause: task-error, mentions: [Migration of git (140) failed] }
nodes: [{ name: pve1 }]
guests: [{ vmid: 140, name: git, node: pve1, storages: [nas] }]
storages: [{ name: nas, type: nfs, server: 10.0.0.5, used_percent: 40 }]
tasks:
  - type: qmigrate
    node: pve1
    vmid: 140
    started: May 02 09:00:00
    ended: May 02 09:00:02
    status: migration aborted
    log: |
      2024-05-02 09:00:01 ssh: connect to host 10.0.0.12 port 22: Connection refused
      2024-05-02 09:00:01 ERROR: migration aborted (duration 00:00:01): Can't connect to destination address using public key
