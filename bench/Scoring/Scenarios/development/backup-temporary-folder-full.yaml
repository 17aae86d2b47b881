description: A container's backup fills the root file system, not the target.
target: guest/201
symptom: backup-failed
at: May 05 02:20:00
expect: { cause: storage-full, mentions: ["201", pve1] }
nodes: [{ name: pve1, root_percent: 71 }]
guests:
  - { vmid: 201, name: photos, node: pve1, type: ct }
storages:
  - { name: nas, type: cifs, server: nas.lan, used_percent: 95 }
tasks:
  - type: vzdump
    node: pve1
    vmid: 201
    started: May 05 02:00:01
    ended: May 05 02:18:44
    status: job errors
    log: |
      INFO: starting new backup job: vzdump 201 --mode suspend --storage nas
      INFO: Starting Backup of VM 201 (lxc)
      ERROR: rsync: [receiver] write failed on "/var/tmp/vzdumptmp4120_201/srv/library.db": No space left on device (28)
      ERROR: rsync error: error in file IO (code 11) at receiver.c(381) [receiver=3.2.7]
      ERROR: Backup of VM 201 failed - command 'rsync --stats -h -X -A --numeric-ids -aH --delete /proc/2210/root//./ /var/tmp/vzdumptmp4120_201' failed: exit code 11
      TASK ERROR: job errors
