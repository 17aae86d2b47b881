description: A VM was given a bridge that does not exist two days before its next start. A later change is harmless.
target: guest/150
symptom: start-failed
at: Jul 30 17:00:20
expect: { cause: recent-change, mentions: [vmbr9] }
nodes: [{ name: pve1 }]
guests:
  - { vmid: 150, name: test, node: pve1, status: stopped }
tasks:
  - type: qmstart
    node: pve1
    vmid: 150
    started: Jul 30 17:00:01
    ended: Jul 30 17:00:02
    status: "start failed: QEMU exited with code 1"
    log: |
      bridge 'vmbr9' does not exist
      kvm: -netdev type=tap,id=net0,ifname=tap150i0,script=/var/lib/qemu-server/pve-bridge,downscript=/var/lib/qemu-server/pve-bridgedown,vhost=on: network script /var/lib/qemu-server/pve-bridge failed with status 512
      TASK ERROR: start failed: QEMU exited with code 1
changes:
  - at: Jul 28 12:00:00
    target: guest/150
    kind: config
    user: alice@pve
    summary: Changed net0
    diff: |
      -net0: virtio=BC:24:11:0A:11:02,bridge=vmbr0
      +net0: virtio=BC:24:11:0A:11:02,bridge=vmbr9
  - { at: "Jul 30 16:57:00", target: guest/150, kind: config, summary: Changed cores, diff: "-cores: 2\n+cores: 4" }
