description: A scrub slows the node down. An NFS server had a short outage that ended long before.
target: node/pve1
symptom: slow
at: Dec 08 00:50:00
expect: { cause: io-delay }
nodes:
  - name: pve1
    cpu_percent: 20
    io_wait_percent: 41
    journal: |
      Dec 08 00:24:02 pve1 zed[8812]: eid=70 class=scrub_start pool='tank'
      Dec 08 00:26:00 pve1 kernel: nfs: server 10.0.0.20 not responding, still trying
      Dec 08 00:26:30 pve1 kernel: nfs: server 10.0.0.20 OK
guests:
  - { vmid: 102, name: db, node: pve1, disk_mbps: 6 }
  - { vmid: 103, name: torrent, node: pve1, disk_mbps: 9 }
storages:
  - { name: nas, type: nfs, server: 10.0.0.20, used_percent: 50 }
