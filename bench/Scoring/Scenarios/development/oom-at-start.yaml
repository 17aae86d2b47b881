description: QEMU cannot allocate a VM's memory. The VM's notes were edited just before.
target: guest/120
symptom: start-failed
at: Sep 09 08:00:10
expect: { cause: out-of-memory }
nodes: [{ name: pve1, memory_percent: 93 }]
guests:
  - { vmid: 120, name: build, node: pve1, status: stopped }
tasks:
  - type: qmstart
    node: pve1
    vmid: 120
    started: Sep 09 08:00:01
    ended: Sep 09 08:00:03
    status: "start failed: QEMU exited with code 1"
    log: |
      kvm: cannot set up guest memory 'pc.ram': Cannot allocate memory
      TASK ERROR: start failed: QEMU exited with code 1
changes:
  - { at: "Sep 09 07:58:00", target: guest/120, kind: config, summary: Changed description, diff: "+description: needs more memory" }
