# ZFS pools and datasets.

- id: zfs-pool-missing
  pattern: 'cannot import ''(?<pool>[^'']+)'': no such pool|cannot open ''(?<pool>[^'']+)'': no such pool'
  appliesTo: [task, storage, journal]
  specificity: 82
  title: ZFS pool not found
  cause: "The ZFS pool {pool} is not imported, because the node did not find it. Its disks are missing or appeared too late at boot, or the pool exists only on another node."
  nextStep: "Check the disks with `lsblk`, then run `zpool import {pool}`. If the pool belongs to another node, restrict the storage to that node."
  command: 'zpool import {pool}'
  coveredBy: [pool-health, storage-offline]
  sample: 'could not activate storage ''tank'', zfs error: cannot import ''tank'': no such pool available'

- id: zfs-pool-foreign
  pattern: 'pool was previously in use from another system|pool may be in use from other system|use ''zpool import -f'' to import the pool'
  appliesTo: [task, storage, journal]
  specificity: 85
  title: ZFS pool was used by another system
  cause: "The ZFS pool was not imported, because it was last used by another system or installation."
  nextStep: "Make sure that no other machine or VM uses its disks, then import it once with `zpool import -f`."
  coveredBy: [storage-offline]
  sample: 'zpool[701]: cannot import ''tank'': pool was previously in use from another system.'

- id: zfs-pool-unimportable
  pattern: 'cannot import ''(?<pool>[^'']+)'': (I/O error|one or more devices is currently unavailable|insufficient replicas|invalid vdev)'
  appliesTo: [task, storage, journal]
  specificity: 84
  title: ZFS pool cannot be imported
  cause: "The ZFS pool {pool} cannot be imported, because disks are missing or damaged."
  nextStep: "Run `zpool import` to see which disks are affected, and check their cables and power. Try a read-only import before any recovery option that discards data."
  sample: 'could not activate storage ''tank'', zfs error: cannot import ''tank'': I/O error'

- id: zfs-import-unit-failed
  pattern: 'Failed to start (zfs-import\S+|Import ZFS pool)'
  appliesTo: [journal]
  specificity: 36
  title: ZFS import service failed
  cause: "A service that imports ZFS pools at boot failed. This is harmless if another service had already imported the pool."
  nextStep: "Check `zpool list`. If a pool is missing, run `zpool import` to see why."
  sample: 'systemd[1]: Failed to start zfs-import@tank.service - Import ZFS pool tank.'

- id: zfs-pool-suspended
  pattern: 'pool I/O is currently suspended|uncorrectable I/O failure and has been suspended'
  appliesTo: [task, storage, journal]
  specificity: 88
  title: ZFS pool is suspended
  cause: "ZFS suspended the pool, because too many of its disks failed or were disconnected."
  nextStep: "Check `zpool status` and reconnect the disks, then run `zpool clear`. The node may need a reboot."
  coveredBy: [pool-health, storage-offline]
  sample: 'kernel: WARNING: Pool ''tank'' has encountered an uncorrectable I/O failure and has been suspended.'

- id: zfs-out-of-space
  pattern: 'cannot (create|receive|set property|snapshot|rollback).*: (out of space|size is greater than available space)|destination \S+ space quota exceeded'
  appliesTo: [task]
  specificity: 84
  title: ZFS pool is full
  cause: "The ZFS pool or dataset has too little free space. A snapshot of a thick-provisioned disk needs as much free space as the disk holds."
  nextStep: "Free up space or delete unneeded snapshots (`zfs list -o space`). Thin provisioning avoids the reservation."
  command: 'zfs list -o space'
  coveredBy: [storage-full]
  sample: 'TASK ERROR: zfs error: cannot create snapshot ''tank/vm-100-disk-0@before'': out of space'

- id: zfs-dataset-busy
  pattern: 'dataset is busy'
  appliesTo: [task]
  specificity: 76
  title: ZFS dataset is busy
  cause: "The ZFS dataset or snapshot is still in use. A process has it open, a snapshot is held, or the node has activated LVM or RAID inside the volume."
  nextStep: "Find its user with `fuser`, `lsblk` and `zfs holds`, release it, and try again."
  sample: 'TASK ERROR: zfs error: cannot destroy ''rpool/data/vm-100-disk-0'': dataset is busy'

- id: zfs-dataset-missing
  pattern: 'cannot open ''(?<dataset>[^'']+)'': dataset does not exist'
  appliesTo: [task, storage, journal]
  specificity: 76
  title: ZFS dataset is missing
  cause: "The ZFS dataset {dataset} is missing on the node. It was deleted or renamed, or exists only on another node."
  nextStep: "Compare `zfs list` on the nodes with the guest's disks and the storage's settings. If the data is lost, restore a backup."
  sample: 'TASK ERROR: zfs error: cannot open ''rpool/data/subvol-106-disk-0'': dataset does not exist'

- id: zfs-device-link-missing
  pattern: 'no zvol device link for ''(?<volume>[^'']+)'''
  appliesTo: [task]
  specificity: 78
  title: ZFS volume has no device
  cause: "The ZFS volume {volume} has no device on this node. The volume is missing or locked by encryption, or udev has not created its link."
  nextStep: "Check it with `zfs list`, and load its key if it is encrypted. If it exists, run `udevadm trigger`. After an HA failover, it may exist only on the old node."
  sample: 'TASK ERROR: timeout: no zvol device link for ''vm-100-disk-0'' found after 300 sec.'

- id: zfs-key-not-loaded
  pattern: 'encryption key not loaded|encryption root''s key is not loaded|inherited key must be loaded'
  appliesTo: [task, storage, journal]
  specificity: 85
  title: ZFS encryption key is not loaded
  cause: "The ZFS dataset is encrypted, and its key has not been loaded since the last boot."
  nextStep: "Run `zfs load-key -a` and `zfs mount -a` on the node."
  sample: 'TASK ERROR: zfs error: cannot mount ''tank/enc/subvol-106-disk-0'': encryption key not loaded'

- id: zfs-mount-directory-not-empty
  pattern: 'cannot mount ''[^'']+'': directory is not empty'
  appliesTo: [task, storage, journal]
  specificity: 83
  title: ZFS mount point is not empty
  cause: "The ZFS dataset cannot be mounted, because files were written to its mount point while it was not mounted."
  nextStep: "Move those files away and run `zfs mount -a`. Set `is_mountpoint` on directory storages that are on the pool."
  sample: 'zfs[801]: cannot mount ''/tank'': directory is not empty'

- id: zfs-dependent-clones
  pattern: '(snapshot|filesystem|volume) has (dependent clones|children)'
  appliesTo: [task]
  specificity: 80
  title: ZFS dataset has dependents
  cause: "Other ZFS datasets or clones depend on this one."
  nextStep: "List them with `zfs list -t all -o name,origin`, and keep the dataset until nothing needs it."
  sample: 'TASK ERROR: zfs error: cannot destroy ''rpool/data/vm-100-disk-0@base'': snapshot has dependent clones'

- id: zfs-module-missing
  pattern: 'The ZFS modules (are not |cannot be auto-)loaded|Failed to load ZFS module stack'
  appliesTo: [task, storage, journal]
  specificity: 84
  title: ZFS module is not loaded
  cause: "The running kernel has not loaded the ZFS module."
  nextStep: "Boot a Proxmox kernel (`uname -r` ends in -pve), and run `modprobe zfs` to see the error."
  sample: 'zfs error: The ZFS modules cannot be auto-loaded.'

- id: zfs-send-read-error
  pattern: 'cannot send ''[^'']+'': (Input/output error|Invalid exchange)'
  appliesTo: [task]
  specificity: 80
  title: ZFS data cannot be read
  cause: "ZFS could not read the data to send, because the source dataset has errors."
  nextStep: "Run `zpool status -v` and a scrub on the source node. Keep the existing copy and backups until that is resolved."
  sample: 'warning: cannot send ''rpool/data/vm-102-disk-0@__replicate_102-0_1__'': Input/output error'

- id: zfs-device-errors
  pattern: 'zio pool=(?<pool>\S+) vdev=\S+ error=|class=(checksum|io|data) pool=''(?<pool>[^'']+)'''
  appliesTo: [journal]
  specificity: 68
  title: ZFS reports disk errors
  cause: "A disk of the ZFS pool {pool} returned I/O or checksum errors."
  nextStep: "Check `zpool status -v` and the disk's SMART values and cable. Replace the disk if the errors continue."
  sample: 'zed[4211]: eid=42 class=checksum pool=''tank'' vdev=sdb1 size=4096 offset=1024 priority=0 err=52'

- id: zfs-device-faulted
  pattern: 'class=statechange pool=''(?<pool>[^'']+)''.*vdev_state=(FAULTED|REMOVED|UNAVAIL)'
  appliesTo: [journal]
  specificity: 78
  title: ZFS disk has failed
  cause: "A disk of the ZFS pool {pool} has failed or was disconnected."
  nextStep: "Check `zpool status`, then reconnect or replace the disk."
  sample: 'zed[4211]: eid=43 class=statechange pool=''tank'' vdev=sdb1 vdev_state=FAULTED'

- id: zfs-slow-io
  pattern: 'class=(delay|deadman) pool=''(?<pool>[^'']+)'''
  appliesTo: [journal]
  specificity: 56
  title: ZFS disk is very slow
  cause: "A disk of the ZFS pool {pool} took more than 30 seconds for a request. It is failing, overloaded or an SMR disk."
  nextStep: "Check `zpool status -s` and the disk's SMART values."
  severity: warning
  minCount: 5
  coveredBy: [pool-health]
  sample: 'zed[4211]: eid=44 class=delay pool=''tank'' vdev=sdb1 size=4096 offset=1024 priority=3 err=0 flags=0x180880 delay=31021ms'

- id: zfs-panic
  pattern: 'PANIC at \w+\.c:\d+|PANIC: (zfs|\S+: blkptr)|VERIFY\d?\w*\(.*\) failed'
  appliesTo: [journal]
  specificity: 86
  title: ZFS hit an internal error
  cause: "ZFS hit an internal error, which usually blocks the pool until a reboot. The cause is a bug, corrupted metadata or faulty memory."
  nextStep: "Check your backups, then update and reboot the node. Scrub the pool and test the memory."
  severity: critical
  sample: 'kernel: PANIC at zfs_znode.c:339:zfs_znode_sa_init()'
