# Group: held-out
description: A VM hangs for a reason that the host cannot see. Another VM's crash, another node's full storage and a finished backup are noise.
target: guest/144
symptom: frozen
at: Feb 24 07:52:00
expect: { cause: none }
nodes:
  - name: oak
    cores: 12
    cpu_percent: 21
    io_wait_percent: 1
    memory_percent: 66
    disks: [{ device: /dev/nvme0n1, health: PASSED }]
    thin_pools: [{ name: pve/data, data_percent: 78, metadata_percent: 5 }]
    journal: |
      Feb 24 07:27:40 oak QEMU[31870]: kvm: ../hw/usb/core.c:744: usb_ep_get: Assertion `pid == USB_TOKEN_IN || pid == USB_TOKEN_OUT' failed.
      Feb 24 07:27:41 oak systemd[1]: 1440.scope: Deactivated successfully.
      Feb 24 07:27:42 oak qmeventd[88213]: Starting cleanup for 1440
      Feb 24 07:27:42 oak qmeventd[88213]: Finished cleanup for 1440
      Feb 24 07:49:18 oak pvedaemon[80144]: VM 144 qmp command failed - VM 144 qmp command 'guest-ping' failed - got timeout
      Feb 24 07:51:37 oak pvedaemon[80144]: VM 144 qmp command failed - VM 144 qmp command 'guest-ping' failed - got timeout
  - name: elm
    journal: |
      Feb 24 07:45:09 elm rsyslogd[720]: file '/mnt/scratch/remote.log'[9] write error - see https://www.rsyslog.com/solving-rsyslog-write-errors/ for help OS error: No space left on device
guests:
  - { vmid: 144, name: print-server, node: oak, storages: [local-lvm], cpu_percent: 50, disk_mbps: 0 }
  - { vmid: 1440, name: scanner-test, node: oak, status: stopped, storages: [local-lvm] }
  - { vmid: 149, name: calendar, node: oak, type: ct, storages: [local-lvm], cpu_percent: 8, disk_mbps: 1 }
storages:
  - { name: local-lvm, node: oak, type: lvmthin, pool: pve/data, used_percent: 78 }
  - { name: scratch, node: elm, type: dir, path: /mnt/scratch, used_percent: 100 }
tasks:
  - { type: vzdump, node: oak, vmid: 144, started: "Feb 24 02:00:04", ended: "Feb 24 02:06:31", status: OK }
