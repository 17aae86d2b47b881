# Group: held-out
description: An interrupted snapshot deletion left a lock two days ago. A running backup of another guest and an open console of the locked VM are noise.
target: guest/314
symptom: locked
at: Oct 22 16:41:20
expect: { cause: stale-lock }
nodes:
  - name: kestrel
    io_wait_percent: 12
    journal: |
      Oct 22 16:30:05 kestrel pvescheduler[610442]: INFO: Starting Backup of VM 341 (qemu)
      Oct 22 16:38:11 kestrel pvedaemon[612077]: starting vnc proxy UPID:kestrel:000956ED:04B1C2D0:6ADA3C53:vncproxy:314:tomas@pve:
      Oct 22 16:40:52 kestrel pvedaemon[612530]: VM is locked (snapshot-delete)
      Oct 22 16:40:52 kestrel pvedaemon[1731]: <tomas@pve> end task UPID:kestrel:000958B2:04B201B4:6ADA3CF4:qmsnapshot:314:tomas@pve: VM is locked (snapshot-delete)
guests:
  - { vmid: 314, name: wiki, node: kestrel, lock: snapshot-delete, storages: [images] }
  - { vmid: 341, name: files, node: kestrel, lock: backup, storages: [images], disk_mbps: 110 }
storages:
  - { name: images, node: kestrel, type: dir, path: /srv/images, used_percent: 87 }
tasks:
  - { type: qmdelsnapshot, node: kestrel, vmid: 314, user: tomas@pve, started: "Oct 20 10:12:09", ended: "Oct 20 10:15:44", status: received interrupt, log: "TASK ERROR: received interrupt" }
  - { type: vzdump, node: kestrel, vmid: 341, started: "Oct 22 16:30:04" }
  - { type: vncproxy, node: kestrel, vmid: 314, user: tomas@pve, started: "Oct 22 16:38:11" }
  - { type: qmsnapshot, node: kestrel, vmid: 314, user: tomas@pve, started: "Oct 22 16:40:52", ended: "Oct 22 16:40:52", status: VM is locked (snapshot-delete), log: "TASK ERROR: VM is locked (snapshot-delete)" }
