# Restoring backups and creating containers from templates.

- id: restore-device-nodes
  pattern: 'tar: .*Cannot mknod: Operation not permitted'
  appliesTo: [restore, create]
  specificity: 85
  title: Backup needs a privileged container
  cause: "The archive contains device nodes, which an unprivileged container cannot create. It was probably taken from a privileged container."
  nextStep: "Restore it as a privileged container, or remove those device files in the source and back it up again."
  sample: 'tar: ./var/spool/postfix/dev/random: Cannot mknod: Operation not permitted'

- id: restore-owner-out-of-range
  pattern: 'tar: .*Cannot change ownership to uid'
  appliesTo: [restore, create]
  specificity: 84
  title: File owner cannot be set
  cause: "The owner of a file could not be set. Its ID is outside the unprivileged container's range, or the target storage does not allow owner changes."
  nextStep: "Restore to a local storage. If the IDs are above 65535, extend the ID map or restore as a privileged container."
  sample: 'tar: ./home/user: Cannot change ownership to uid 1000123, gid 1000123: Invalid argument'

- id: restore-container-too-small
  pattern: 'tar: .*(Cannot (write|open|mkdir|close)|Wrote only).*(No space left on device|Disk quota exceeded)'
  appliesTo: [restore, create]
  specificity: 85
  title: Container disk is too small
  cause: "The files do not fit on the container's new disk. Data from a compressed ZFS volume can need more space than the original size."
  nextStep: "Restore with a larger root disk, for example `pct restore` with `--rootfs STORAGE:SIZE`, and check the storage's free space."
  sample: 'tar: ./var/lib/db/data: Cannot write: Disk quota exceeded'

- id: restore-archive-damaged
  pattern: 'Decoding error \(36\)|Read error \(39\)|premature end|Unexpected EOF in archive|unexpected end of (file|input)|invalid compressed data|wrong vma extent header chec[hk]sum|short vma extent|detected missing cluster|not in gzip format|Compressed data is corrupt|wrong magic number'
  appliesTo: [restore, create]
  specificity: 80
  title: Archive is damaged
  cause: "The archive is truncated or corrupted."
  nextStep: "Use another backup or download the template again. If several archives are damaged, check the storage's disks and the node's memory."
  sample: '_02_00_01.vma.zst : Decoding error (36) : Restored data doesn''t match checksum'

- id: restore-archive-missing
  pattern: 'file ''[^'']+\.(vma|tar|tgz)[^'']*'' does not exist|can''t find file ''|volume ''[^'']+:(vztmpl|backup)/[^'']+'' does not exist'
  appliesTo: [restore, create]
  specificity: 76
  title: Archive not found
  cause: "The backup or template file is missing on the storage."
  nextStep: "Check that the storage is mounted and lists the file. Select another backup, or download the template again."
  sample: 'TASK ERROR: unable to create CT 106 - volume ''local:vztmpl/debian-12-standard_12.2-1_amd64.tar.zst'' does not exist'

- id: restore-archive-denied
  pattern: 'tar: \S+\.tar\S*: Cannot open: Permission denied'
  appliesTo: [restore, create]
  specificity: 80
  title: Archive is not readable
  cause: "An unprivileged container is unpacked as its mapped root user, which has no permission to read the archive."
  nextStep: "Make the archive and its directories readable for other users, or copy it to a local storage."
  sample: 'tar: /mnt/pve/nfs/template/cache/debian-12.tar.zst: Cannot open: Permission denied'

- id: restore-wrong-archive
  pattern: 'couldn''t determine archive info|archive contains no configuration file|does not look like a (template archive|QemuServer vzdump backup)|no ''sbin'' directory|cannot determine backup guest type'
  appliesTo: [restore, create]
  specificity: 80
  title: Archive has the wrong type
  cause: "Proxmox does not recognize the file as a backup or template of this kind of guest."
  nextStep: "Keep the original vzdump file name, and restore a VM's backup as a VM and a container's backup as a container."
  sample: 'TASK ERROR: ERROR: couldn''t determine archive info from ''/var/lib/vz/dump/my-backup.zst'''

- id: restore-guest-running
  pattern: 'unable to restore (VM|CT) \d+ - (vm is running|can''t overwrite running)'
  appliesTo: [restore]
  specificity: 82
  title: Guest is running
  cause: "A backup cannot be restored over a running guest."
  nextStep: "Restore to a new ID, or shut the guest down first. Restoring over it replaces its current disks."
  sample: 'TASK ERROR: unable to restore CT 106 - can''t overwrite running container'
