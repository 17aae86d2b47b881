description: A node has less memory than its guests use. Swapping raises its I/O delay.
target: guest/102
symptom: slow
at: Mar 09 14:00:00
expect: { cause: memory-pressure, mentions: [pve1, swapping] }
nodes: [{ name: pve1, memory_percent: 96, swap_percent: 90, io_wait_percent: 18 }]
guests: [{ vmid: 102, name: db, node: pve1 }]
