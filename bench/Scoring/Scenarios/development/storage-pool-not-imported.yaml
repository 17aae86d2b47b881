description: A ZFS pool was not imported at a boot several hours ago.
target: storage/pve1/bulk
symptom: unspecified
at: May 07 12:30:00
expect: { cause: storage-error, mentions: [bulk] }
nodes:
  - name: pve1
    journal: |
      May 07 06:00:09 pve1 zpool[700]: cannot import 'bulk': pool was previously in use from another system.
storages: [{ name: bulk, node: pve1, type: zfspool, pool: bulk, available: false }]
