description: The NFS server of a VM's disk stops responding. A local disk has failed SMART.
target: guest/140
symptom: frozen
at: Apr 22 13:10:00
expect: { cause: share-lost, mentions: [vmstore] }
nodes:
  - name: pve1
    io_wait_percent: 52
    disks: [{ device: /dev/sdc, health: FAILED! }]
    journal: |
      Apr 22 13:06:21 pve1 pvestatd[1290]: got timeout
      Apr 22 13:08:40 pve1 kernel: nfs: server 10.0.0.20 not responding, still trying
      Apr 22 13:09:15 pve1 kernel: INFO: task kvm:4120 blocked for more than 122 seconds.
guests:
  - { vmid: 140, name: mail, node: pve1, storages: [vmstore] }
storages:
  - { name: vmstore, type: nfs, server: 10.0.0.20 }
