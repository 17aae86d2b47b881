description: A thin pool's metadata is full while its data usage looks harmless.
target: guest/203
symptom: frozen
at: Nov 30 06:15:00
expect: { cause: thin-pool-full, mentions: [ssd] }
nodes:
  - name: pve2
    thin_pools: [{ name: vg1/thin, data_percent: 57, metadata_percent: 100 }]
    journal: |
      Nov 30 06:13:20 pve2 kernel: device-mapper: space map metadata: unable to allocate new metadata block
      Nov 30 06:13:20 pve2 kernel: device-mapper: thin: 253:2: switching pool to read-only mode
      Nov 30 06:14:01 pve2 pvestatd[1201]: storage 'isos' is not online
guests:
  - { vmid: 203, name: gitea, node: pve2, type: ct, storages: [ssd] }
storages:
  - { name: ssd, node: pve2, type: lvmthin, pool: vg1/thin, used_percent: 57 }
  - { name: isos, type: nfs, server: 10.0.0.9, available: false }
