description: ZFS refuses a pool after the host ID changed, and Proxmox logs only the last line of its error.
target: storage/pve1/bulk
symptom: storage_error
at: May 07 12:30:00
expect: { cause: storage-error, mentions: [bulk, another system] }
nodes:
  - name: pve1
    journal: |
      May 07 12:29:49 pve1 pvestatd[1500]: zfs error: cannot open 'bulk': no such pool
      May 07 12:29:50 pve1 pvestatd[1500]: could not activate storage 'bulk', zfs error: The pool can be imported, use 'zpool import -f' to import the pool.
storages: [{ name: bulk, node: pve1, type: zfspool, pool: bulk, available: false }]
