description: Two containers have the same static address.
target: guest/103
symptom: unreachable
at: Mar 09 14:00:00
expect: { cause: network-error, mentions: ["101", 10.0.0.25] }
nodes: [{ name: pve1 }]
guests:
  - { vmid: 101, name: dns, node: pve1, type: ct, config: { net0: "bridge=vmbr0,ip=10.0.0.25/24,gw=10.0.0.1" } }
  - { vmid: 103, name: cache, node: pve1, type: ct, config: { net0: "bridge=vmbr0,ip=10.0.0.25/24,gw=10.0.0.1" } }
