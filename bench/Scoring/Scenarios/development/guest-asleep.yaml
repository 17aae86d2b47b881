description: A desktop VM has gone to sleep.
target: guest/102
symptom: unspecified
at: Mar 09 14:00:00
expect: { cause: guest-halted, mentions: [sleep] }
nodes: [{ name: pve1 }]
guests: [{ vmid: 102, name: desktop, node: pve1, status: suspended }]
