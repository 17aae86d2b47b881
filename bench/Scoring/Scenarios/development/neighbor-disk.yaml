description: One guest saturates the shared disks. A scrub finished earlier, and a guest on another node is busier.
target: guest/102
symptom: slow
at: Nov 10 03:00:00
expect: { cause: noisy-neighbor, mentions: ["103"] }
nodes:
  - name: pve1
    io_wait_percent: 35
    journal: |
      Nov 10 02:40:10 pve1 zed[5120]: eid=61 class=scrub_finish pool='tank'
  - { name: pve2 }
guests:
  - { vmid: 102, name: db, node: pve1, disk_mbps: 4 }
  - { vmid: 103, name: torrent, node: pve1, disk_mbps: 160 }
  - { vmid: 300, name: bench, node: pve2, disk_mbps: 900 }
