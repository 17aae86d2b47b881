description: A container is killed at its memory limit, and its log shows nothing.
target: guest/114
symptom: service-down
at: Oct 21 19:30:40
expect: { cause: out-of-memory, mentions: [indexer, exit code 137] }
nodes: [{ name: pve1 }]
guests: [{ vmid: 114, name: docker, node: pve1 }]
apps:
  - { name: indexer, problem: app-restarting, exit_code: 137, out_of_memory: true, log: ["Indexing"] }
