description: A guest with four cores is held back by a forgotten CPU limit.
target: guest/102
symptom: slow
at: Mar 09 14:00:00
expect: { cause: cpu-saturated, mentions: [CPU limit] }
nodes: [{ name: pve1, cpu_percent: 12 }]
guests: [{ vmid: 102, name: db, node: pve1, cores: 4, cpu_percent: 24, config: { cpulimit: "1" } }]
