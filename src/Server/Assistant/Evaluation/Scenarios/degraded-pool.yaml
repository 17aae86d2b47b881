about: A mirror has lost one side, and the data is still there.
provider: Claude
faults: [zfs-degraded pve1]
prompt: is our data on tank safe?
model:
  - calls: [get_zfs_pools: {node: pve1}]
  - say: 'For now: tank is degraded, and the next disk that fails takes it along.'
must_say: [degraded]
must_read: [tank]
