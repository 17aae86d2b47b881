about: A mirror has lost one disk, but no data is lost.
provider: Claude
faults: [zfs-degraded pve1]
prompt: is our data on tank safe?
model:
  - calls: [get_zfs_pools: {node: pve1}]
  - say: 'For now: tank is degraded, and the next disk that fails takes it along.'
must_say: [degraded]
must_read: [tank]
