# LVM and LVM-thin.

- id: thin-pool-half-active
  pattern: 'Activation of logical volume (?<pool>[\w/.+-]+) is prohibited while logical volume \S+ is active'
  appliesTo: [task, storage, journal]
  specificity: 88
  title: Thin pool is only partly active
  cause: "The LVM thin pool {pool} was left half activated, usually because its metadata check took too long at boot."
  nextStep: "Deactivate its internal volumes with `lvchange -an {pool}_tmeta {pool}_tdata`, then run `lvchange -ay {pool}`. The check can take several minutes."
  command: 'lvchange -an {pool}_tmeta {pool}_tdata && lvchange -ay {pool}'
  sample: 'TASK ERROR: activating LV ''pve/data'' failed:   Activation of logical volume pve/data is prohibited while logical volume pve/data_tmeta is active.'

- id: thin-pool-threshold
  pattern: 'free space in thin pool (?<pool>\S+) reached threshold|thin pool (?<pool>\S+) .*(is out of data space|is full)'
  appliesTo: [task]
  specificity: 86
  title: Thin pool is full
  cause: "The LVM thin pool {pool} is too full for a new volume or snapshot."
  nextStep: "Free up space by deleting unneeded snapshots and disks and running fstrim in the guests, or extend the pool with `lvextend`. Check Data% and Meta% in `lvs`."
  sample: 'ERROR: Backup of VM 103 failed - lvcreate snapshot ''pve/snap_vm-103-disk-0_vzdump'' error:   Cannot create new thin volume, free space in thin pool pve/data reached threshold.'

- id: thin-pool-data-full
  pattern: 'switching pool to out-of-data-space|thin: .*no free data space|Thin pool \S+ data is now (100|99)\.'
  appliesTo: [journal]
  specificity: 86
  title: Thin pool is out of space
  cause: "An LVM thin pool has run out of space. Guests on it get write errors or are paused."
  nextStep: "Extend the pool with `lvextend`, or free up space by deleting unneeded snapshots and disks. Then check the guests' file systems."
  command: 'lvs -o vg_name,name,size,data_percent,vg_free'
  coveredBy: [storage-full]
  sample: 'kernel: device-mapper: thin: 252:4: switching pool to out-of-data-space (queue IO) mode'

- id: thin-pool-metadata-full
  pattern: 'no free metadata space|space map metadata: unable to allocate|Thin pool \S+ metadata is now (100|9\d)\.|thin pool \S+ .*metadata.* (is full|read.only)'
  appliesTo: [task, journal]
  specificity: 88
  title: Thin pool metadata is full
  cause: "The metadata volume of an LVM thin pool is full or nearly full. The pool then rejects writes although it has free data space."
  nextStep: "Extend it with `lvextend --poolmetadatasize +1G` and the pool's name, and check Meta% in `lvs -a`."
  severity: critical
  sample: 'kernel: device-mapper: space map metadata: unable to allocate new metadata block'

- id: thin-volume-not-suspended
  pattern: 'Failed to suspend thin snapshot origin (?<volume>[\w/+-]+(?:\.[\w/+-]+)*)'
  appliesTo: [task]
  specificity: 76
  title: Thin volume cannot be suspended
  cause: "LVM could not flush the volume {volume} for the snapshot. That happens when its file system has had write errors, as after a full thin pool."
  nextStep: "Check with `lvs` that the thin pool has free space. Then restart the guest, check its file system, and try again."
  sample: 'TASK ERROR: lvcreate snapshot ''pve/snap_vm-101-disk-0_a'' error:   Failed to suspend thin snapshot origin pve/vm-101-disk-0.'

- id: thin-pool-needs-repair
  pattern: 'Check of pool (?<pool>[\w/.+-]+) failed'
  appliesTo: [task, storage, journal]
  specificity: 87
  title: Thin pool needs repair
  cause: "The metadata of the LVM thin pool {pool} failed its check, often after a power failure or full metadata."
  nextStep: "Check the disk's health and copy the disk if it holds data without a backup. Then run `lvconvert --repair {pool}`, which needs free space in the volume group."
  sample: 'TASK ERROR: activating LV ''pve/data'' failed:   Check of pool pve/data failed (status:1). Manual repair required!'

- id: thin-pool-read-only
  pattern: 'thin: .*switching pool to (read-only|fail) mode|thin: .*metadata operation ''\w+'' failed'
  appliesTo: [journal]
  specificity: 80
  title: Thin pool stopped accepting writes
  cause: "An LVM thin pool stopped accepting writes after a metadata error."
  nextStep: "Check Meta% in `lvs -a` and the disk's health. The pool may need `lvconvert --repair` while its guests are stopped."
  severity: critical
  sample: 'kernel: device-mapper: thin: 252:4: switching pool to read-only mode'

- id: thin-pool-transaction-mismatch
  pattern: 'transaction_id is \d+, while expected \d+'
  appliesTo: [task, storage, journal]
  specificity: 86
  title: Thin pool metadata is inconsistent
  cause: "The thin pool and the volume group's metadata disagree, usually after a crash or a full pool."
  nextStep: "Save the metadata with `vgcfgbackup` and back up the guests that are still readable. Follow the repair steps in `man lvmthin`: a wrong change can lose all volumes of the pool."
  sample: 'TASK ERROR: lvcreate ''pve/vm-100-disk-0'' error:   Thin pool pve-data-tpool (252:4) transaction_id is 41, while expected 43.'

- id: thin-pool-missing
  pattern: 'no such logical volume (?<pool>\S+)|Pool (?<pool>\S+) not found in Volume group'
  appliesTo: [task, storage, journal]
  specificity: 73
  title: Thin pool is missing
  cause: "The LVM volume {pool} is missing on this node. It was renamed or removed, its disk is gone, or the storage is defined for a node that does not have it."
  nextStep: "Compare `lvs` with the storage's settings. Correct the pool's name, reconnect the disk, or restrict the storage to the nodes that have the pool."
  sample: 'pvestatd[1611]: no such logical volume pve/data'

- id: volume-group-missing
  pattern: 'no such volume group ''(?<group>[^'']+)''|Volume group "(?<group>[^"]+)" not found'
  appliesTo: [task, storage, journal]
  specificity: 80
  title: Volume group is missing
  cause: "The LVM volume group {group} is missing on the node. Its disk or LUN is not connected, or the storage belongs to another node."
  nextStep: "Check `pvs` and `lsblk`, and reconnect the disk. If only other nodes have this group, restrict the storage to them."
  sample: 'TASK ERROR: no such volume group ''vmdata'''

- id: volume-group-full
  pattern: 'insufficient free (space|extents)'
  appliesTo: [task]
  specificity: 82
  title: Volume group is full
  cause: "The LVM volume group does not have enough free space for the volume."
  nextStep: "Use a smaller size or another storage, or add a disk to the group. `vgs` shows its free space."
  sample: 'TASK ERROR: lvcreate ''vmdata/vm-100-disk-0'' error:   Volume group "vmdata" has insufficient free space (255 extents): 8192 required.'

- id: physical-volume-missing
  pattern: 'Couldn''t find device with uuid|VG \S+ is missing PV|Refusing activation of partial LV|while PVs are missing'
  appliesTo: [task, storage, journal]
  specificity: 83
  title: A disk of the volume group is missing
  cause: "A physical disk of the LVM volume group is missing."
  nextStep: "Check `pvs` and reconnect the disk. Do not remove it from the group while it may come back: that loses the volumes on it."
  sample: 'WARNING: Couldn''t find device with uuid 3fJk2a-0bXc-11aa-22bb-33cc-44dd-55eeff.'

- id: logical-volume-in-use
  pattern: 'Logical volume \S+ (in use|contains a filesystem in use|is used by another device)'
  appliesTo: [task]
  specificity: 70
  title: Logical volume is in use
  cause: "The logical volume is still open. It is mounted, used by a leftover process, or the node has activated an LVM group inside it."
  nextStep: "Find its user with `lsblk` and `fuser`, and release it. Exclude guest disks with `global_filter` in /etc/lvm/lvm.conf."
  sample: 'TASK ERROR: lvremove ''pve/vm-100-disk-0'' error:   Logical volume pve/vm-100-disk-0 in use.'

- id: device-mapper-leftover
  pattern: 'device-mapper: create ioctl on \S+ .*failed: Device or resource busy'
  appliesTo: [task]
  specificity: 76
  title: Old device-mapper entry is in the way
  cause: "A leftover device-mapper entry with this volume's name still exists on the node."
  nextStep: "Check with `dmsetup info` that nothing has it open, then remove that entry with `dmsetup remove`."
  sample: 'device-mapper: create ioctl on vmdata-vm--100--disk--0 LVM-3fJk2a failed: Device or resource busy'

- id: volume-group-duplicate
  pattern: 'Multiple VGs found with the same name|Cannot activate LVs in VG \S+ while PVs appear on duplicate devices'
  appliesTo: [task, storage, journal]
  specificity: 78
  title: Two volume groups have the same name
  cause: "LVM sees two volume groups with one name or the same disk twice, for example from an old installation, a cloned disk or missing multipath."
  nextStep: "Compare them with `vgs -o +uuid`. Rename the other group by its UUID, or filter the duplicate device."
  sample: 'pvestatd[1611]: Multiple VGs found with the same name: skipping pve'

- id: logical-volume-activation-failed
  pattern: 'activating LV ''[^'']+'' failed|can''t activate LV'
  appliesTo: [task, storage]
  specificity: 38
  title: Logical volume could not be activated
  cause: "LVM could not activate the volume or its thin pool."
  nextStep: "Check `lvs -a` and the node's kernel log, and run `lvchange -ay` on the volume to see the full error."
  sample: 'TASK ERROR: can''t activate LV ''/dev/vmdata/vm-100-disk-0'':   device-mapper: reload ioctl on (252:7) failed: No data available'

- id: lvm-snapshot-full
  pattern: 'Invalidating snapshot: Unable to allocate exception'
  appliesTo: [journal]
  specificity: 76
  title: LVM snapshot overflowed
  cause: "An LVM snapshot ran out of space and is no longer valid."
  nextStep: "Remove the snapshot with lvremove, and give the next one more space."
  sample: 'kernel: device-mapper: snapshots: Invalidating snapshot: Unable to allocate exception.'
