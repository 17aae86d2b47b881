description: A new VLAN tag cuts a container off. The node is busy at the same time.
target: guest/208
symptom: unreachable
at: Sep 01 12:10:00
expect: { cause: recent-change, mentions: [tag=30] }
nodes: [{ name: pve1, cpu_percent: 92 }]
guests:
  - { vmid: 208, name: pihole, node: pve1, type: ct }
  - { vmid: 111, name: render, node: pve1, cores: 8, cpu_percent: 85 }
changes:
  - at: Sep 01 12:06:00
    target: guest/208
    kind: config
    user: bob@pve
    summary: Changed net0
    diff: |
      -net0: name=eth0,bridge=vmbr0,ip=dhcp
      +net0: name=eth0,bridge=vmbr0,ip=dhcp,tag=30
