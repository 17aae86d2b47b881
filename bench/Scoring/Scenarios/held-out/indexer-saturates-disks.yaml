# Group: held-out
description: A search indexer takes nearly all disk throughput of the node. A small guest at full CPU, a busier guest on another node and a start order change are noise.
target: guest/602
symptom: slow
at: May 12 13:26:00
expect: { cause: noisy-neighbor, mentions: ["655"] }
nodes:
  - name: east
    cores: 16
    cpu_percent: 27
    io_wait_percent: 31
    memory_percent: 84
    disks: [{ device: /dev/sda, health: PASSED }]
    thin_pools: [{ name: pve/data, data_percent: 73, metadata_percent: 4 }]
    journal: |
      May 12 13:08:44 east kernel: perf: interrupt took too long (2531 > 2500), lowering kernel.perf_event_max_sample_rate to 79000
      May 12 13:19:16 east pvestatd[1207]: status update time (6.914 seconds)
      May 12 13:24:03 east pvedaemon[48871]: VM 602 qmp command failed - VM 602 qmp command 'guest-ping' failed - got timeout
  - { name: west, cores: 16, cpu_percent: 78, io_wait_percent: 4 }
guests:
  - { vmid: 602, name: helpdesk, node: east, storages: [local-lvm], cores: 4, cpu_percent: 9, disk_mbps: 2 }
  - { vmid: 655, name: search-index, node: east, type: ct, storages: [local-lvm], cores: 4, cpu_percent: 48, disk_mbps: 372 }
  - { vmid: 610, name: weather-feed, node: east, type: ct, storages: [local-lvm], cores: 1, cpu_percent: 100, disk_mbps: 0 }
  - { vmid: 612, name: metrics, node: east, storages: [local-lvm], cpu_percent: 14, disk_mbps: 11 }
  - { vmid: 670, name: render, node: west, cores: 12, cpu_percent: 98, disk_mbps: 540 }
storages:
  - { name: local-lvm, node: east, type: lvmthin, pool: pve/data, used_percent: 73 }
changes:
  - { at: "May 12 11:50:31", target: guest/602, kind: config, summary: Changed startup, diff: "-startup: order=4\n+startup: order=2" }
