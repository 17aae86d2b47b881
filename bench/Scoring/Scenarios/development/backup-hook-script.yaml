description: A hook script fails. A USB disk logs errors, and the target is nearly full.
target: node/pve1
symptom: backup-failed
at: Jun 12 04:05:00
expect: { cause: backup-error, mentions: ["107"] }
nodes:
  - name: pve1
    journal: |
      Jun 12 04:00:20 pve1 kernel: I/O error, dev sdd, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
guests:
  - { vmid: 107, name: erp, node: pve1 }
storages:
  - { name: nas, type: nfs, used_percent: 99 }
tasks:
  - type: vzdump
    node: pve1
    started: Jun 12 04:00:01
    ended: Jun 12 04:00:40
    status: job errors
    log: |
      INFO: starting new backup job: vzdump 107 --storage nas --script /usr/local/bin/vzdump-hook.sh
      INFO: Starting Backup of VM 107 (qemu)
      ERROR: Backup of VM 107 failed - command '/usr/local/bin/vzdump-hook.sh backup-start snapshot 107' failed: exit code 2
      TASK ERROR: job errors
