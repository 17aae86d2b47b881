# Backups with vzdump: locks, the guest agent, tar, rsync, compressors and hook scripts.

- id: backup-temporary-directory-denied
  pattern: 'tar: \S+\.tmp/?: Cannot (open|chdir|stat): Permission denied'
  appliesTo: [backup]
  specificity: 88
  title: Temporary directory not accessible
  cause: "An unprivileged container is backed up as its mapped root user (usually UID 100000), which has no permission to open the temporary directory on the backup storage. This is common on NFS and SMB shares."
  nextStep: "Set `tmpdir: /var/tmp` in /etc/vzdump.conf on the node, or give that user access to the share's dump directory, for example with the export's squash option."
  command: 'echo ''tmpdir: /var/tmp'' >> /etc/vzdump.conf'
  sample: 'INFO: tar: /mnt/pve/nfs/dump/vzdump-lxc-103-2026_01_10-02_00_01.tmp: Cannot open: Permission denied'

- id: backup-container-file-denied
  pattern: 'tar: \./.*: Cannot (open|stat|savedir|read).*Permission denied|rsync: .*(opendir|send_files failed to open).*Permission denied|(failed|unable) to open (dir\S*|current directory|file ") ?.*(EACCES|Permission denied)'
  appliesTo: [backup]
  specificity: 80
  title: Container file not readable
  cause: "The backup has no permission to read a file in the container. In an unprivileged container, this happens when the file's owner is outside the mapped range of user IDs, as with lost+found or after a change of the ID map."
  nextStep: "Mount the container with `pct mount` and correct the owner of the file in the log, or exclude that path from the backup."
  sample: 'INFO: tar: ./var/lib/app/data: Cannot open: Permission denied'

- id: backup-rsync-acl
  pattern: 'rsync: .*(set_acl|sys_acl_set_file|lsetxattr|rsync_xal_set).*(not supported|not permitted)'
  appliesTo: [backup]
  specificity: 86
  title: Temporary directory lacks ACL support
  cause: "A suspend-mode backup copies the container to a temporary directory, and that file system does not support ACLs or extended attributes."
  nextStep: "Set `tmpdir` in /etc/vzdump.conf to a local directory with enough space for the container, or use stop mode. On ZFS, set `acltype=posixacl` on the dataset."
  sample: 'ERROR: rsync: [generator] set_acl: sys_acl_set_file(var/log/journal, ACL_TYPE_ACCESS): Operation not supported (95)'

- id: backup-rsync-owner
  pattern: 'rsync: .*(chown|mknod|symlink|failed to set (times|permissions)).*(not permitted|not supported|Invalid argument|Permission denied)'
  appliesTo: [backup]
  specificity: 84
  title: Temporary directory rejects file owners
  cause: "A suspend-mode backup copies the container to a temporary directory that cannot store its owners, links or permissions. This is typical of NFS with root squash and of SMB."
  nextStep: "Set `tmpdir` in /etc/vzdump.conf to a local directory with enough space for the container, or use stop mode."
  sample: 'ERROR: rsync: [receiver] chown "/mnt/pve/nfs/dump/vzdump-lxc-103.tmp/etc" failed: Operation not permitted (1)'

- id: backup-rsync-space
  pattern: 'rsync: .*No space left on device'
  appliesTo: [backup]
  specificity: 88
  title: Temporary directory is full
  cause: "The temporary directory ran out of space. A suspend-mode backup needs room there for a full copy of the container."
  nextStep: "Set `tmpdir` in /etc/vzdump.conf to a larger file system, or use stop mode. On a storage with snapshots, snapshot mode needs no copy."
  sample: 'ERROR: rsync: [receiver] write failed on "/var/tmp/vzdumptmp4211_103/var/lib/db": No space left on device (28)'

- id: rsync-partial-transfer
  pattern: 'rsync error: some files/attrs were not transferred|command ''rsync .*failed: exit code 23'
  appliesTo: [task]
  specificity: 35
  title: Some files could not be copied
  cause: "rsync could not copy some of the container's files or their attributes. The usual reasons are a target without ACL support, unreadable files and FUSE mounts in the container."
  nextStep: "Look for the rsync lines in the log. For a backup, set `tmpdir` in /etc/vzdump.conf to a local directory, or use stop mode."
  sample: 'ERROR: Backup of VM 103 failed - command ''rsync --stats -h -X -A --numeric-ids -aH /proc/4211/root//./ /var/tmp/x'' failed: exit code 23'

- id: rsync-write-failed
  pattern: 'rsync error: error in file IO|command ''rsync .*failed: exit code 11'
  appliesTo: [task]
  specificity: 35
  title: Files could not be written
  cause: "rsync could not write its copy of the container, most often because the target is full."
  nextStep: "Check the free space of the target volume or, for a backup, of the `tmpdir` in /etc/vzdump.conf."
  sample: 'rsync error: error in file IO (code 11) at receiver.c(381) [receiver=3.2.7]'

- id: backup-target-full
  pattern: '(zstd|gzip|pigz|lzop|tar|vma\w*|write|close).*No space left on device'
  appliesTo: [backup]
  specificity: 86
  title: Backup storage is full
  cause: "The backup storage ran out of space while the archive was being written."
  nextStep: "Free up space by pruning old backups, lower the job's retention, or back up to a larger storage."
  command: 'pvesm status --content backup'
  sample: 'zstd: error 70 : Write error : cannot write block : No space left on device'

- id: backup-target-write-error
  pattern: '(zstd|gzip|pigz|lzop).*(write|stdout).*(Input/output error|Bad file descriptor|Resource temporarily unavailable)'
  appliesTo: [backup]
  specificity: 72
  category: storage
  title: Backup storage stopped accepting data
  cause: "Writing the archive failed with an I/O error. The backup storage's disk is failing or was disconnected, or the connection to the share was lost."
  nextStep: "Check the node's journal for disk, NFS or CIFS errors at that time, and check the storage's server, disk and cables."
  sample: 'zstd: error 70 : Write error : cannot write block : Input/output error'

- id: file-too-large
  pattern: 'File too large'
  appliesTo: [task]
  specificity: 84
  title: File too large for the target
  cause: "The file exceeds the maximum file size of the target file system. FAT32 allows only 4 GiB."
  nextStep: "Use a storage with a file system such as ext4, XFS or ZFS."
  sample: 'zstd: error 25 : Write error : File too large (cannot write compressed block)'

- id: backup-broken-pipe
  pattern: 'broken pipe'
  appliesTo: [backup]
  specificity: 30
  category: storage
  title: Backup target stopped accepting data
  cause: "The compressor or the backup target stopped accepting data during the backup."
  nextStep: "Check the free space of the backup storage and the connection to it."
  sample: 'ERROR: vma_queue_write: write error - Broken pipe'

- id: backup-global-lock
  pattern: 'can''t (ac?quire|get) lock ''\S*vzdump\.lock'''
  appliesTo: [backup]
  specificity: 82
  title: Another backup was still running
  cause: "Another backup job was still running on the node and held the global lock until this job gave up waiting."
  nextStep: "Schedule the jobs so that they do not overlap, or raise `lockwait` in /etc/vzdump.conf. If the other backup is stuck, check its storage and stop that task."
  sample: 'ERROR: can''t acquire lock ''/var/run/vzdump.lock'' - got timeout'

- id: backup-storage-not-defined
  pattern: 'could not (activate|get) storage.*storage ''(?<storage>[^'']+)'' does not exist'
  appliesTo: [backup]
  specificity: 86
  category: storage
  title: Backup storage is not defined
  cause: "The backup job uses the storage {storage}, which is not defined. It was removed or renamed."
  nextStep: "Select an existing storage in the backup job, or add the storage {storage} again."
  sample: 'TASK ERROR: could not activate storage ''archive'': storage ''archive'' does not exist'

- id: backup-wrong-content-type
  pattern: 'can''t use storage (type )?''[^'']+'' for backup|storage ''[^'']+'' does not support backups'
  appliesTo: [backup]
  specificity: 84
  category: storage
  title: Storage does not allow backups
  cause: "The selected storage does not have the content type Backup."
  nextStep: "Enable that content type in Proxmox under Datacenter → Storage, or select a directory, share or backup server in the job."
  sample: 'TASK ERROR: can''t use storage ''local-lvm'' for backups - wrong content type'

- id: backup-limit-reached
  pattern: 'There is a max backup limit of'
  appliesTo: [backup]
  specificity: 84
  title: Backup limit reached
  cause: "The guest already has as many backups as the retention allows, and this backup was not allowed to prune older ones."
  nextStep: "Enable pruning for the backup, raise the retention, or delete a backup that you no longer need."
  sample: 'ERROR: Backup of VM 102 failed - There is a max backup limit of 3 enforced by the target storage or the vzdump parameters.'

- id: backup-protected-limit
  pattern: 'number of protected backups per guest is limited'
  appliesTo: [backup]
  specificity: 84
  title: Too many protected backups
  cause: "The guest already has the maximum number of protected backups on this storage."
  nextStep: "Remove the protection from an older backup, or raise the storage's limit for protected backups."
  sample: 'ERROR: The number of protected backups per guest is limited to 5 on storage ''nfs'''

- id: backup-guest-missing
  pattern: 'unable to find VM ''\d+'''
  appliesTo: [backup]
  specificity: 80
  title: Backup job lists a missing guest
  cause: "The backup job lists a guest that was deleted or is not on this node."
  nextStep: "Remove the guest from the job's selection, or correct the job's node."
  sample: 'ERROR: Backup of VM 120 failed - unable to find VM ''120'''

- id: backup-stop-mode-ha
  pattern: 'Cannot execute a backup with stop mode on a HA managed'
  appliesTo: [backup]
  specificity: 84
  title: Stop mode conflicts with HA
  cause: "A stop-mode backup cannot shut down a guest that HA keeps running."
  nextStep: "Use snapshot mode for this guest."
  sample: 'ERROR: Backup of VM 102 failed - Cannot execute a backup with stop mode on a HA managed and enabled Service.'

- id: backup-hook-script-missing
  pattern: 'The hook script ''(?<script>[^'']+)'' (does not exist|is not executable)'
  appliesTo: [backup]
  specificity: 84
  title: Backup hook script cannot run
  cause: "The backup's hook script {script} is missing on this node or is not executable."
  nextStep: "Copy the script to the node and make it executable, or correct the `script` option of the job or in /etc/vzdump.conf."
  sample: 'TASK ERROR: Error: The hook script ''/usr/local/bin/backup-hook.sh'' is not executable.'

- id: backup-hook-script-failed
  pattern: 'command ''(?<script>\S+) (?<phase>job-init|job-start|job-end|backup-start|backup-end|log-end|pre-stop|pre-restart|post-restart)[^'']*'' failed'
  appliesTo: [backup]
  specificity: 66
  title: Backup hook script failed
  cause: "The custom hook script {script} failed in the phase {phase}."
  nextStep: "Read the script's output in the log and fix the script. It is set by the `script` option of the job or in /etc/vzdump.conf."
  sample: 'ERROR: Backup of VM 102 failed - command ''/usr/local/bin/backup-hook.sh backup-start snapshot 102'' failed: exit code 1'

- id: guest-agent-freeze-timeout
  pattern: 'guest-fsfreeze-\w+'' failed.*(timeout|not running)'
  appliesTo: [task]
  specificity: 58
  title: Guest agent did not freeze or thaw
  cause: "The QEMU guest agent did not respond while freezing or thawing the VM's file systems. The VM may still be frozen."
  nextStep: "Restart the guest agent, or the VM if it hangs. If it happens again, turn off freeze on backup in the VM's QEMU Guest Agent options."
  command: 'qm guest cmd {vmid} fsfreeze-status'
  sample: 'ERROR: VM 102 qmp command ''guest-fsfreeze-freeze'' failed - got timeout'

- id: guest-agent-freeze-failed
  pattern: 'guest-fsfreeze-\w+'' failed|unable to freeze guest fs|guest-fsfreeze-freeze problems'
  appliesTo: [task]
  specificity: 54
  title: Guest agent could not freeze a file system
  cause: "The QEMU guest agent could not freeze the VM's file systems. Typical reasons are loop or FUSE mounts in Linux, and VSS errors in Windows."
  nextStep: "Check the guest agent's log in the VM and restart the agent, or turn off freeze on backup in the VM's QEMU Guest Agent options."
  sample: 'ERROR: VM 102 qmp command ''guest-fsfreeze-freeze'' failed - failed to freeze /home/virtfs: Device or resource busy'

- id: backup-start-timeout
  pattern: 'qmp command ''backup'' failed - got timeout'
  appliesTo: [backup]
  specificity: 60
  title: Backup did not start in time
  cause: "The VM could not start the backup before the timeout, usually because the backup server or storage was too slow or overloaded."
  nextStep: "Check the load of the backup storage and the connection to it. Schedule verification, garbage collection and other nodes' backups at different times."
  sample: 'ERROR: VM 102 qmp command ''backup'' failed - got timeout'

- id: backup-disk-read-error
  pattern: 'job failed with err -(5|61) |tar: .*(Read error|Cannot (read|stat)).*Input/output error'
  appliesTo: [backup]
  specificity: 62
  title: I/O error during the backup
  cause: "The backup hit an I/O error, most often while reading the guest's disk. If it always stops at the same point, the source disk has bad sectors or corrupted data."
  nextStep: "Check the node's journal, the SMART values of the source disks and `zpool status -v`, then the backup storage. Keep the existing backups until a new one succeeds."
  sample: 'ERROR: job failed with err -5 - Input/output error'

- id: backup-cancelled-by-qemu
  pattern: 'job failed with err -125 '
  appliesTo: [backup]
  specificity: 45
  title: Backup was cancelled by QEMU
  cause: "QEMU cancelled the backup job, usually after an I/O error on one of the VM's disks or on the fleecing storage."
  nextStep: "Check the node's journal for disk errors, and the free space of the VM's storage and the fleecing storage."
  sample: 'ERROR: job failed with err -125 - Operation canceled'

- id: backup-vm-stopped
  pattern: 'ERROR: (Backup of VM \d+ failed - )?VM \d+ not running|query-backup'' failed - client closed connection'
  appliesTo: [backup]
  specificity: 50
  title: VM stopped during the backup
  cause: "The VM's process ended during the backup. The VM was shut down, crashed or was killed for lack of memory."
  nextStep: "Check the node's journal at that time for an OOM kill or a crash, then run the backup again."
  sample: 'ERROR: Backup of VM 102 failed - VM 102 not running'

- id: backup-snapshot-left-over
  pattern: 'snapshot name ''vzdump'' already used|@vzdump'': dataset already exists|snap_\S+_vzdump" already exists|rbd snapshot .*\(17\) File exists'
  appliesTo: [backup]
  specificity: 80
  title: Snapshot of an earlier backup is in the way
  cause: "An interrupted backup left its temporary snapshot named vzdump behind."
  nextStep: "Delete the container's vzdump snapshot. If Proxmox no longer lists it, remove that snapshot on the storage. Then run the backup again."
  sample: 'ERROR: Backup of VM 103 failed - zfs error: cannot create snapshot ''rpool/data/subvol-103-disk-0@vzdump'': dataset already exists'

- id: backup-directory-denied
  pattern: '(unable to (create temporary directory|create log file|open file)|mkdir) ''?/\S*dump.*(Permission denied|not permitted|at /usr/share)|cannot create \S*/dump/.*Permission denied'
  appliesTo: [backup]
  specificity: 76
  title: Backup storage is not writable
  cause: "The node could not write to the backup storage's dump directory, usually for lack of permission."
  nextStep: "Give the node write access to the share or directory. For NFS, check the export's root squash option and the folder's owner."
  sample: 'ERROR: Backup of VM 102 failed - unable to create temporary directory ''/mnt/pve/nfs/dump/vzdump-qemu-102-2026_01_10-02_00_01.tmp'' at /usr/share/perl5/PVE/VZDump.pm line 1048.'

- id: backup-directory-missing
  pattern: '(tmpdir|dumpdir) ''(?<path>[^'']+)'' does not exist'
  appliesTo: [backup]
  specificity: 80
  title: Backup directory is missing
  cause: "The directory {path}, which is set as the backup's tmpdir or dumpdir, is missing on the node."
  nextStep: "Create or mount the directory, or correct the setting in the job or in /etc/vzdump.conf."
  sample: 'TASK ERROR: tmpdir ''/mnt/scratch'' does not exist'

- id: backup-prune-failed
  pattern: 'error pruning backups'
  appliesTo: [backup]
  specificity: 45
  title: Old backups could not be pruned
  cause: "The backup was written, but pruning older backups failed."
  nextStep: "Check that the storage's user may delete backups, or turn off retention in the job and prune on the backup server."
  sample: 'ERROR: Backup of VM 102 failed - error pruning backups - check log'

- id: backup-mount-left-over
  pattern: 'mount point ''/mnt/vzsnap\d'' (not empty|is not a directory)|/mnt/vzsnap\d\S*: target is busy'
  appliesTo: [backup]
  specificity: 78
  title: Mount of an earlier backup is in the way
  cause: "The temporary mount point of container backups, /mnt/vzsnap0, is still mounted or has files in it from an interrupted backup."
  nextStep: "While no backup runs, unmount /mnt/vzsnap0 and move any remaining files out of it."
  sample: 'ERROR: Backup of VM 103 failed - mount point ''/mnt/vzsnap0'' not empty'

- id: backup-files-changed
  pattern: 'tar: .*(file changed as we read it|File removed before we read it|File shrank by)'
  appliesTo: [backup]
  specificity: 34
  title: Files changed during the backup
  cause: "Files changed while tar was reading them, so the container was not read from a consistent snapshot."
  nextStep: "Use stop mode or a storage with snapshots, or exclude the changing paths."
  sample: 'INFO: tar: ./var/log/app.log: file changed as we read it'

- id: backup-fleecing-failed
  pattern: 'fleec.*(failed|error|already exists)'
  appliesTo: [backup]
  specificity: 62
  title: Fleecing image failed
  cause: "The temporary fleecing image of the backup could not be created or written."
  nextStep: "Check the free space of the job's fleecing storage and look for leftover fleecing images, or turn off fleecing in the job."
  sample: 'ERROR: Backup of VM 102 failed - zfs error: cannot create ''rpool/data/vm-102-fleece-0'': dataset already exists'

- id: backup-file-system-damaged
  pattern: '(tar|rsync|Error).*(Structure needs cleaning|Bad message|EUCLEAN|EBADMSG)'
  appliesTo: [backup]
  specificity: 76
  title: Container file system is corrupted
  cause: "The container's file system is corrupted, so some of its files cannot be read."
  nextStep: "Keep the existing backups. Stop the container, copy its volume and run `pct fsck`."
  sample: 'INFO: tar: ./var/log/journal: Cannot stat: Structure needs cleaning'

- id: backup-block-job-running
  pattern: 'block device is in use by block job|previous backup not finished|There''s a migration process in progress'
  appliesTo: [task]
  specificity: 76
  title: Disk is busy with another job
  cause: "An earlier backup, disk move or migration is still active in the VM's QEMU process."
  nextStep: "Wait for it to finish. If no such task is running, shut the VM down and start it again."
  sample: 'ERROR: Backup of VM 102 failed - Node ''drive-scsi0'' is busy: block device is in use by block job: backup'
