# Group: held-out
description: Proxmox Backup Server refuses one backup because another user owns the backup group. A brief NFS stall, a well-filled datastore and another guest's memory change are noise.
target: cluster
symptom: backup-failed
at: Dec 10 22:39:00
expect: { cause: backup-error, mentions: ["912"] }
nodes:
  - name: lab-01
    io_wait_percent: 8
    journal: |
      Dec 10 22:14:09 lab-01 kernel: nfs: server 192.168.77.9 not responding, still trying
      Dec 10 22:14:16 lab-01 kernel: nfs: server 192.168.77.9 OK
      Dec 10 22:30:04 lab-01 pvescheduler[51877]: INFO: Starting Backup of VM 905 (qemu)
      Dec 10 22:33:27 lab-01 pvescheduler[51877]: INFO: Starting Backup of VM 912 (qemu)
      Dec 10 22:33:28 lab-01 pvescheduler[51877]: ERROR: Backup of VM 912 failed - VM 912 qmp command 'backup' failed - backup connect failed: command error: backup owner check failed (nightly@pbs!lab != root@pam)
      Dec 10 22:37:50 lab-01 pvescheduler[51877]: INFO: Backup job finished with errors
  - { name: lab-02 }
guests:
  - { vmid: 905, name: ldap, node: lab-01, storages: [local-zfs] }
  - { vmid: 912, name: inventory, node: lab-01, storages: [local-zfs] }
  - { vmid: 920, name: proxy, node: lab-01, type: ct, storages: [local-zfs] }
storages:
  - { name: local-zfs, node: lab-01, type: zfspool, pool: rpool/data, used_percent: 44 }
  - { name: pbs-main, type: pbs, server: 192.168.77.12, used_percent: 89 }
  - { name: templates, type: nfs, server: 192.168.77.9, path: /mnt/pve/templates, used_percent: 37 }
tasks:
  - type: vzdump
    node: lab-01
    started: Dec 10 22:30:03
    ended: Dec 10 22:37:50
    status: job errors
    log: |
      INFO: starting new backup job: vzdump --all 1 --storage pbs-main --mode snapshot --quiet 1
      INFO: Starting Backup of VM 905 (qemu)
      INFO: skipping guest-agent 'fs-freeze', agent configured but not running?
      INFO: Finished Backup of VM 905 (00:03:23)
      INFO: Starting Backup of VM 912 (qemu)
      INFO: aborting backup job
      INFO: resuming VM again
      ERROR: Backup of VM 912 failed - VM 912 qmp command 'backup' failed - backup connect failed: command error: backup owner check failed (nightly@pbs!lab != root@pam)
      INFO: Starting Backup of VM 920 (lxc)
      INFO: Finished Backup of VM 920 (00:04:22)
      INFO: Backup job finished with errors
      TASK ERROR: job errors
  - { type: vzdump, node: lab-02, started: "Dec 10 22:30:05", ended: "Dec 10 22:38:12", status: OK }
changes:
  - { at: "Dec 10 21:55:40", target: guest/905, kind: config, summary: Changed memory, diff: "-memory: 2048\n+memory: 3072" }
