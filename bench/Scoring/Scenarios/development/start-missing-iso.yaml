description: A VM refers to a deleted ISO image. Its cores were changed minutes earlier.
target: guest/150
symptom: start-failed
at: Jul 30 17:00:20
expect: { cause: start-error, mentions: ["150", debian-12] }
nodes: [{ name: pve1 }]
guests:
  - { vmid: 150, name: test, node: pve1, status: stopped }
tasks:
  - { type: qmstart, node: pve1, vmid: 150, started: "Jul 30 17:00:01", ended: "Jul 30 17:00:02", status: "volume 'local:iso/debian-12.5.0-amd64-netinst.iso' does not exist" }
changes:
  - { at: "Jul 30 16:57:00", target: guest/150, kind: config, summary: Changed cores, diff: "-cores: 2\n+cores: 4" }
