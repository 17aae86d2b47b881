description: The clock of a node is a quarter of an hour ahead, and nothing is logged.
target: node/pve1
symptom: unspecified
at: Mar 09 14:00:00
expect: { cause: wrong-clock, mentions: [ahead] }
nodes: [{ name: pve1, clock_offset_seconds: 900 }]
