description: A container exits because its database refuses connections. The guest itself is fine.
target: guest/114
symptom: unspecified
at: Oct 21 19:30:40
expect: { cause: app-error, mentions: [immich_server, exit code 1, ECONNREFUSED] }
nodes: [{ name: pve1 }]
guests: [{ vmid: 114, name: docker, node: pve1 }]
apps:
  - { name: immich_server, problem: app-failed, exit_code: 1, log: ["Starting", "Error: connect ECONNREFUSED"] }
