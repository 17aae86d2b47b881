# Cloning guests, and moving, importing and resizing disks.

- id: disk-shrink
  pattern: 'shrinking disks is not supported|unable to shrink disk size'
  appliesTo: [task]
  specificity: 82
  title: Disks cannot be shrunk
  cause: "The requested size is smaller than the disk, and Proxmox can only enlarge disks."
  nextStep: "Enter a larger size. For a smaller disk, add a new one and copy the data."
  sample: 'TASK ERROR: shrinking disks is not supported'

- id: disk-not-in-guest
  pattern: 'disk ''(?<disk>\w+)'' does not exist'
  appliesTo: [task]
  specificity: 72
  title: Guest has no such disk
  cause: "The guest has no disk named {disk}."
  nextStep: "Check the disk's name in the guest's hardware."
  sample: 'TASK ERROR: disk ''scsi9'' does not exist'

- id: disk-resize-snapshots
  pattern: 'Can''t resize an? (v2 )?image which has snapshots'
  appliesTo: [task]
  specificity: 82
  title: Snapshots prevent resizing
  cause: "This qcow2 image cannot be resized while it has snapshots."
  nextStep: "Delete the snapshots first, which loses those restore points, or add another disk."
  sample: 'qemu-img: Can''t resize an image which has snapshots'

- id: disk-used-by-snapshot
  pattern: 'volume is still in use \(snapshot\?\)|can''t move a (disk|volume) with snapshots|Can''t move disk used by a snapshot'
  appliesTo: [task]
  specificity: 80
  title: A snapshot uses the disk
  cause: "A snapshot of the guest still refers to this disk."
  nextStep: "Keep the source disk, or delete those snapshots first, which loses their restore points."
  sample: 'TASK ERROR: you can''t move a disk with snapshots and delete the source'

- id: disk-format-unsupported
  pattern: 'unsupported format ''(?<format>\w+)'''
  appliesTo: [task]
  specificity: 78
  title: Storage does not support the disk format
  cause: "The target storage cannot hold a disk in the format {format}."
  nextStep: "Select the format raw for LVM, ZFS and Ceph, or use a directory storage."
  sample: 'TASK ERROR: unsupported format ''qcow2'' at /usr/share/perl5/PVE/Storage/LvmThinPlugin.pm line 87.'

- id: disk-size-mismatch
  pattern: 'Source and target image have different sizes'
  appliesTo: [task]
  specificity: 82
  title: Source and target sizes differ
  cause: "The target storage rounded the disk to another size, which a live copy does not allow. This is common with EFI disks and imported images."
  nextStep: "Move the disk while the VM is stopped."
  sample: 'drive-efidisk0: Source and target image have different sizes (io-status: ok)'

- id: disk-mirror-failed
  pattern: 'block job \(mirror\) error|mirroring error: |''mirror'' has been cancelled'
  appliesTo: [task]
  specificity: 36
  title: Live copy of a disk failed
  cause: "The live copy of a disk was aborted, usually by a read or write error or a full target storage."
  nextStep: "Check the target's free space and the journals of both sides for I/O errors, or copy the disk while the VM is stopped."
  sample: 'TASK ERROR: storage migration failed: block job (mirror) error: drive-scsi0: ''mirror'' has been cancelled'

- id: disk-read-error
  pattern: 'error while reading (at byte|sector) \d+: (Input/output error|No data available)|dd: error reading .*Input/output error'
  appliesTo: [task]
  specificity: 74
  title: Source disk cannot be read
  cause: "The source volume has an unreadable area, which points to a failing disk or corrupted data."
  nextStep: "Check the node's journal, the disks' SMART values and `zpool status -v`. Keep the existing backups of this guest."
  sample: 'qemu-img: error while reading at byte 2147483648: Input/output error'

- id: disk-already-exists
  pattern: 'disk image ''[^'']+'' already exists|Logical Volume "[^"]+" already exists|cannot create ''[^'']+'': dataset already exists|rbd create .*File exists'
  appliesTo: [create, clone, disk, restore]
  specificity: 70
  title: Volume already exists
  cause: "The storage already has a volume with this name, usually left by an earlier guest with the same ID."
  nextStep: "Choose another guest ID, or remove the old volume after checking that you do not need its data."
  sample: 'TASK ERROR: lvcreate ''pve/vm-100-disk-0'' error:   Logical Volume "vm-100-disk-0" already exists in volume group "pve"'

- id: clone-linked-unsupported
  pattern: 'Linked clone feature (is not supported )?for|clone_image only works on base images'
  appliesTo: [task]
  specificity: 80
  title: Linked clone is not possible
  cause: "A linked clone needs a template on a storage that supports it."
  nextStep: "Create a full clone instead."
  sample: 'TASK ERROR: Linked clone feature is not supported for ''lvm:vm-9000-disk-0'' (scsi0)'

- id: clone-full-unsupported
  pattern: 'Full clone of a running container is only possible from a snapshot|full clone feature is not supported|unable to clone mount ?point'
  appliesTo: [task]
  specificity: 80
  title: Full clone is not possible
  cause: "The guest cannot be copied in this state. A running container needs a snapshot, and bind mounts and some snapshots cannot be cloned."
  nextStep: "Shut the guest down and clone its current state. Remove bind mount points first, and add them again afterwards."
  sample: 'TASK ERROR: Full clone of a running container is only possible from a snapshot'

- id: clone-local-storage
  pattern: 'can''t clone (VM|CT) to node ''[^'']+'' \((VM|CT) uses local storage\)|can''t clone to non-shared storage'
  appliesTo: [clone]
  specificity: 80
  title: Cloning to another node needs shared storage
  cause: "A guest can be cloned to another node only on a shared storage."
  nextStep: "Clone it on the same node, then migrate the clone."
  sample: 'TASK ERROR: can''t clone VM to node ''pve2'' (VM uses local storage)'

- id: tpm-move-running
  pattern: 'cannot move TPM state while VM is running'
  appliesTo: [task]
  specificity: 82
  title: TPM state cannot move while the VM runs
  cause: "The TPM state can be moved only while the VM is stopped."
  nextStep: "Shut the VM down, then move the TPM state."
  sample: 'TASK ERROR: storage migration failed: cannot move TPM state while VM is running'
