description: A VM runs under software emulation. Only the health check has noticed.
target: guest/102
symptom: slow
at: Mar 09 14:00:00
expect: { cause: health-finding, mentions: [KVM] }
nodes: [{ name: pve1, cpu_percent: 20 }]
guests: [{ vmid: 102, name: db, node: pve1, cpu_percent: 60 }]
recommendations: [{ kind: vm-no-kvm, summary: db (102) runs without KVM. }]
