description: One VM takes most of the node's CPU. A one-core container is at 100% too.
target: guest/102
symptom: slow
at: Nov 04 15:00:00
expect: { cause: noisy-neighbor, mentions: ["111"] }
nodes: [{ name: pve1, cores: 16, cpu_percent: 98, io_wait_percent: 1 }]
guests:
  - { vmid: 102, name: db, node: pve1, cores: 4, cpu_percent: 40 }
  - { vmid: 111, name: render, node: pve1, cores: 16, cpu_percent: 80 }
  - { vmid: 206, name: cron, node: pve1, type: ct, cores: 1, cpu_percent: 100 }
