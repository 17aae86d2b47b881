# Group: held-out
description: An HA guest restarts on another node because its node lost the cluster link and was fenced. A backup server timeout and the guest's earlier migration are noise.
target: guest/803
symptom: stopped
at: Jan 27 21:19:30
expect: { cause: node-fenced, mentions: [gamma] }
nodes:
  - name: alpha
    memory_percent: 88
    journal: |
      Jan 27 20:58:13 alpha pvestatd[1410]: pbs-remote: error fetching datastores - 500 Can't connect to 10.90.0.7:8007 (Connection timed out)
      Jan 27 21:15:41 alpha corosync[1322]:   [KNET  ] link: host: 3 link: 0 is down
      Jan 27 21:15:41 alpha corosync[1322]:   [KNET  ] host: host: 3 has no active links
      Jan 27 21:15:47 alpha corosync[1322]:   [TOTEM ] A new membership (1.2f4) was formed. Members left: 3
      Jan 27 21:15:47 alpha corosync[1322]:   [QUORUM] Members[2]: 1 2
      Jan 27 21:15:54 alpha pve-ha-crm[1455]: node 'gamma': state changed from 'online' => 'unknown'
      Jan 27 21:16:44 alpha pve-ha-crm[1455]: service 'vm:803': state changed from 'started' to 'fence'
      Jan 27 21:16:44 alpha pve-ha-crm[1455]: node 'gamma': state changed from 'unknown' => 'fence'
      Jan 27 21:17:54 alpha pve-ha-crm[1455]: fencing: acknowledged - got agent lock for node 'gamma'
      Jan 27 21:17:54 alpha pve-ha-crm[1455]: service 'vm:803': state changed from 'fence' to 'recovery'
      Jan 27 21:17:54 alpha pve-ha-crm[1455]: recover service 'vm:803' from fenced node 'gamma' to node 'beta'
  - name: beta
    journal: |
      Jan 27 21:15:41 beta corosync[1298]:   [KNET  ] link: host: 3 link: 0 is down
      Jan 27 21:15:47 beta corosync[1298]:   [QUORUM] Members[2]: 1 2
      Jan 27 21:18:02 beta pve-ha-lrm[208841]: starting service vm:803
      Jan 27 21:18:05 beta pve-ha-lrm[208841]: service status vm:803 started
  - { name: gamma, online: false }
guests:
  - { vmid: 803, name: phone-system, node: beta, storages: [ceph-vm], cpu_percent: 40, disk_mbps: 22 }
storages:
  - { name: ceph-vm, type: rbd, used_percent: 54 }
  - { name: pbs-remote, type: pbs, server: 10.90.0.7, used_percent: 61 }
tasks:
  - { type: qmigrate, node: alpha, vmid: 803, started: "Jan 27 17:02:10", ended: "Jan 27 17:03:01", status: OK }
  - { type: qmstart, node: beta, vmid: 803, started: "Jan 27 21:18:02", ended: "Jan 27 21:18:05", status: OK }
changes:
  - { at: "Jan 27 17:03:01", target: guest/803, kind: migration, summary: Migrated from alpha to gamma }
