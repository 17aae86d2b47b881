# Group: held-out
description: The iSCSI target that holds a VM's disk stops responding. The SCSI errors of its LUN look like a failing local disk, and a nearly full backup storage is noise.
target: guest/520
symptom: frozen
at: Sep 15 11:07:40
expect: { cause: share-lost, mentions: [san-a] }
nodes:
  - name: rack2
    cores: 32
    cpu_percent: 11
    io_wait_percent: 33
    disks: [{ device: /dev/sda, health: OK }]
    journal: |
      Sep 15 10:51:02 rack2 pmxcfs[1290]: [dcdb] notice: data verification successful
      Sep 15 11:03:26 rack2 kernel:  connection2:0: ping timeout of 5 secs expired, recv timeout 5, last rx 4811203377, last ping 4811208448, now 4811213568
      Sep 15 11:03:26 rack2 kernel:  connection2:0: detected conn error (1022)
      Sep 15 11:03:27 rack2 iscsid[1144]: Kernel reported iSCSI connection 2:0 error (1022 - ISCSI_ERR_NOP_TIMEDOUT: A NOP has timed out) state (3)
      Sep 15 11:03:52 rack2 iscsid[1144]: connect to 172.22.8.40:3260 failed (No route to host)
      Sep 15 11:05:27 rack2 kernel:  session2: session recovery timed out after 120 secs
      Sep 15 11:05:27 rack2 kernel: sd 9:0:0:1: rejecting I/O to offline device
      Sep 15 11:05:27 rack2 kernel: I/O error, dev sdf, sector 88211456 op 0x1:(WRITE) flags 0x8800 phys_seg 4 prio class 0
      Sep 15 11:05:39 rack2 pvestatd[1466]: storage 'san-a' is not online
      Sep 15 11:06:49 rack2 pvestatd[1466]: storage 'san-a' is not online
guests:
  - { vmid: 520, name: erp-db, node: rack2, status: io-error, storages: [san-a], cores: 8, cpu_percent: 1, disk_mbps: 0 }
  - { vmid: 524, name: intranet, node: rack2, storages: [local-lvm], cpu_percent: 21, disk_mbps: 2 }
storages:
  - { name: san-a, type: iscsi, server: 172.22.8.40, available: false }
  - { name: local-lvm, node: rack2, type: lvmthin, pool: pve/data, used_percent: 41 }
  - { name: offsite, type: pbs, server: 172.22.9.5, used_percent: 96 }
