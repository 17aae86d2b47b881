# Storage definitions, free space, directories, NFS, SMB and iSCSI.

- id: storage-not-defined
  pattern: 'storage ''(?<storage>[^'']+)'' does not exist'
  appliesTo: [task, storage]
  specificity: 80
  title: Storage is not defined
  cause: "The storage {storage} is not defined here. It was removed or renamed, or it belongs to another cluster."
  nextStep: "Add the storage again, or select an existing storage for the disk or job that refers to it."
  sample: 'TASK ERROR: storage ''tank'' does not exist'

- id: storage-not-online
  pattern: 'storage ''(?<storage>[^'']+)'' is not online'
  appliesTo: [task, storage, journal]
  specificity: 70
  title: Storage server is unreachable
  cause: "The server of the storage {storage} is down or unreachable from the node."
  nextStep: "Check that the NAS or server is running and provides the share, and that the node can reach it through the network and firewall."
  command: 'pvesm status --storage {storage}'
  coveredBy: [storage-offline]
  sample: 'pvestatd[1611]: storage ''nfs'' is not online'

- id: nfs-not-responding
  pattern: 'nfs: server (?<server>\S+) not responding'
  appliesTo: [journal]
  specificity: 76
  title: NFS server is not responding
  cause: "The NFS server {server} stopped responding. Everything that uses its shares blocks until it is back."
  nextStep: "Check that the server is running and not overloaded, and check the network between the node and the server."
  command: 'rpcinfo -p {server}'
  sample: 'kernel: nfs: server 10.0.0.5 not responding, still trying'

- id: volume-missing
  pattern: 'volume ''(?<volume>[^'']+)'' does not exist|no such volume ''(?<volume>[^'']+)''|no such logical volume (?<volume>\S+/(vm|base)-\S+)|Failed to find logical volume "(?<volume>\S+/(vm|base)-[^"]+)"'
  appliesTo: [task]
  specificity: 74
  title: Disk volume is missing
  cause: "The volume {volume} is missing on the storage. It was deleted, it is on another node, or the storage's disk is not mounted."
  nextStep: "Check that the storage is mounted and lists the volume. If the volume is lost, restore the guest from a backup, or detach the disk if you do not need it."
  checks:
    - fact: '^volume (?<disk>\S+) is on (?<other>\S+)'
      cause: "The disk {disk} is not on this node. It is on the local storage of {other}."
      nextStep: "Move the guest back to {other}. To run it elsewhere, use shared storage or replication, or else restrict its HA rule to that node."
      sample: 'volume local-lvm:vm-106-disk-0 is on pve2'
    - fact: '^moved by HA from (?<other>\S+) with the local volume (?<disk>\S+)'
      cause: "The disk {disk} is missing on this node: HA moved the guest here from {other}, but the disk is on a local storage."
      nextStep: "Bring {other} back and move the guest there, or restore it from a backup. An HA guest needs shared storage or replication."
      sample: 'moved by HA from pve2 with the local volume local-lvm:vm-106-disk-0'
    - fact: '^storage (?<storage>\S+): \w+, not active'
      cause: "The volume {volume} cannot be found, because the storage {storage} is not active on the node."
      nextStep: "Bring {storage} back, and try again."
      sample: 'storage nfs: nfs, not active'
  sample: 'TASK ERROR: volume ''local:100/vm-100-disk-0.qcow2'' does not exist'

- id: no-space
  pattern: 'No space left on device|ENOSPC|not enough (free )?space|disk is full'
  appliesTo: [task, storage]
  specificity: 70
  category: noSpace
  title: Storage is full
  cause: "A storage or file system that the task writes to ran out of space."
  nextStep: "Free up space on it, or use a larger storage. `df -h` and `df -i` on the node show which file system is full."
  command: 'df -h; df -i'
  coveredBy: [storage-full, disk]
  sample: 'qemu-img: error while writing at byte 2147483648: No space left on device'

- id: storage-disabled
  pattern: 'storage ''(?<storage>[^'']+)'' is disabled'
  appliesTo: [task, storage]
  specificity: 80
  category: storage
  title: Storage is disabled
  cause: "The storage {storage} is disabled."
  nextStep: "Enable it in Proxmox under Datacenter → Storage, or select another storage. If the guest only has an ISO image there, eject it."
  sample: 'TASK ERROR: storage ''nas'' is disabled'

- id: storage-not-on-node
  pattern: 'storage ''(?<storage>[^'']+)'' is not available on node ''(?<node>[^'']+)'''
  appliesTo: [task, storage]
  specificity: 85
  category: storage
  title: Storage is not available on the node
  cause: "The storage {storage} is restricted to other nodes, so it is missing on {node}."
  nextStep: "Select a target storage that {node} has, or move the disk to a shared storage. If {node} does have this storage, add it to the storage's node list."
  sample: '2026-01-10 02:00:01 ERROR: migration aborted (duration 00:00:00): storage ''tank'' is not available on node ''pve2'''

- id: storage-content-type
  pattern: 'content type ''\w+'' is not available|does not support (content-type|vm images|container directories|containers)|content type needs to be'
  appliesTo: [task]
  specificity: 82
  title: Storage lacks the content type
  cause: "The storage is not set up for this type of content, such as disk images or containers."
  nextStep: "Enable the content type in Proxmox under Datacenter → Storage, or select another storage."
  sample: 'TASK ERROR: storage ''local'' does not support content-type ''images'''

- id: storage-not-mounted
  pattern: 'unable to activate storage ''(?<storage>[^'']+)'' - directory is expected to be a mount point'
  appliesTo: [task, storage, journal]
  specificity: 82
  title: Storage is not mounted
  cause: "The disk or share behind the storage {storage} is not mounted."
  nextStep: "Check that the disk is connected (`lsblk`), and mount it. Check its line in /etc/fstab or its mount unit."
  coveredBy: [storage-offline]
  sample: 'unable to activate storage ''usb'' - directory is expected to be a mount point but is not mounted: ''/mnt/usb'''

- id: storage-directory-unreachable
  pattern: 'unable to activate storage ''(?<storage>[^'']+)'' - directory ''[^'']+'' does not exist'
  appliesTo: [task, storage, journal]
  specificity: 72
  title: Storage directory is unreachable
  cause: "The directory of the storage {storage} is missing or does not respond. For a share, the mount is usually stale because its server restarted or is down."
  nextStep: "Check the server or disk. For a stale share, unmount its directory with `umount -l`, and Proxmox mounts it again."
  sample: 'pvestatd[1611]: unable to activate storage ''nas'' - directory ''/mnt/pve/nas'' does not exist or is unreachable'

- id: storage-directory-not-writable
  pattern: 'mkdir /mnt/\S+: (Permission denied|Operation not permitted|Read-only file system)'
  appliesTo: [task, storage, journal]
  specificity: 68
  title: Storage is not writable
  cause: "The node has no permission to create its directories on the storage."
  nextStep: "Give the node write access to the share. For NFS, check that the export is read-write and check its root squash option."
  sample: 'pvestatd[1611]: mkdir /mnt/pve/nas/images: Permission denied at /usr/share/perl5/PVE/Storage/Plugin.pm line 1543.'

- id: storage-lock-timeout
  pattern: 'cfs-lock ''storage-[^'']+'' error: got lock request timeout|''storage-[^'']+''-locked command timed out|can''t lock file ''\S*pve-storage-'
  appliesTo: [task]
  specificity: 74
  title: Storage is locked by another task
  cause: "Another task held the storage's lock, or the storage was too slow to finish an operation in time."
  nextStep: "Run fewer clones, restores or deletions at once. For large qcow2 images on a share, set the storage's preallocation to off."
  sample: 'TASK ERROR: clone failed: cfs-lock ''storage-nas'' error: got lock request timeout'

- id: nfs-access-denied
  pattern: 'mount\.nfs4?: (access denied by server|Operation not permitted)'
  appliesTo: [task, storage, journal]
  specificity: 84
  title: NFS server denied access
  cause: "The NFS server refuses to export the share to this node."
  nextStep: "Allow the node's IP address in the export's settings on the server, and check the export path."
  sample: 'mount error: mount.nfs: access denied by server while mounting 10.0.0.5:/volume1/pve'

- id: nfs-export-missing
  pattern: 'mount\.nfs4?: .*No such file or directory'
  appliesTo: [task, storage, journal]
  specificity: 84
  title: NFS export not found
  cause: "The NFS server has no export at the configured path."
  nextStep: "List the exports with `pvesm scan nfs`, and correct the path or export the share again."
  sample: 'mount error: mount.nfs: mounting 10.0.0.5:/volume1/pve failed, reason given by server: No such file or directory'

- id: nfs-version-unsupported
  pattern: 'mount\.nfs4?: (Protocol not supported|requested NFS version or transport protocol is not supported)'
  appliesTo: [task, storage, journal]
  specificity: 84
  title: NFS version is not supported
  cause: "The NFS server does not offer the requested NFS version."
  nextStep: "Select another NFS version in the storage's advanced settings, or enable this one on the server."
  sample: 'mount error: mount.nfs: Protocol not supported'

- id: nfs-mount-unreachable
  pattern: 'mount\.nfs4?: (Connection (timed out|refused)|No route to host|Network is unreachable|Failed to resolve server)'
  appliesTo: [task, storage, journal]
  specificity: 76
  title: NFS server is unreachable
  cause: "The NFS server is down or unreachable from the node."
  nextStep: "Check that the server and its NFS service are running, and check its name, the network and the firewall (port 2049)."
  coveredBy: [storage-offline]
  sample: 'mount error: mount.nfs: Connection timed out'

- id: nfs-stale-handle
  pattern: 'Stale (NFS )?file handle|NFS: server \S+ error: fileid changed'
  appliesTo: [task, storage, journal]
  specificity: 78
  title: Mount is stale
  cause: "The share's mount is stale, because the server restarted or its export was changed."
  nextStep: "Stop what uses the share and unmount its directory with `umount -l`. Proxmox then mounts it again."
  sample: 'ERROR: Backup of VM 102 failed - unable to open file ''/mnt/pve/nfs/dump/a.log'' - Stale file handle'

- id: smb-login-failed
  pattern: 'mount error\(13\)|(NT_)?STATUS_(LOGON_FAILURE|ACCOUNT_(DISABLED|LOCKED_OUT)|PASSWORD_EXPIRED)|NT_STATUS_ACCESS_DENIED|cifs_mount failed w/return code = -13|SessSetup = -13'
  appliesTo: [task, storage, journal]
  specificity: 84
  title: SMB server rejected the login
  cause: "The SMB server rejected the storage's credentials, or the user has no access to the share."
  nextStep: "Check the user name, password and domain in the storage's settings, and the user's permission on the share."
  sample: 'mount error(13): Permission denied'

- id: smb-share-missing
  pattern: 'BAD_NETWORK_NAME|mount error\(2\)'
  appliesTo: [task, storage, journal]
  specificity: 83
  title: SMB share not found
  cause: "The SMB server has no share or subdirectory with the configured name."
  nextStep: "List the shares with `pvesm scan cifs`, and correct the storage or share the folder again."
  sample: 'kernel: CIFS: VFS: BAD_NETWORK_NAME: \\nas\backup'

- id: smb-version-unsupported
  pattern: 'mount error\(95\)|Dialect not supported by server|cifs_mount failed w/return code = -95'
  appliesTo: [task, storage, journal]
  specificity: 82
  title: SMB version is not supported
  cause: "The node and the SMB server have no protocol version in common."
  nextStep: "Enable SMB 3 on the server, or set the storage's `smbversion` to one that the server supports."
  sample: 'mount error(95): Operation not supported'

- id: smb-unreachable
  pattern: 'CIFS:? VFS: .*(has not responded in|Error connecting to socket)|mount error\(11[1235]\)|cifs_mount failed w/return code = -11[1235]|Host is down|NT_STATUS_(HOST_UNREACHABLE|IO_TIMEOUT|CONNECTION_REFUSED)'
  appliesTo: [task, storage, journal]
  specificity: 75
  title: SMB server is unreachable
  cause: "The SMB server is down or stopped responding."
  nextStep: "Check that the NAS or server is running, and that the node can reach it on port 445."
  coveredBy: [storage-offline]
  sample: 'kernel: CIFS: VFS: \\10.0.0.5 has not responded in 180 seconds. Reconnecting...'

- id: share-mount-failed
  pattern: 'mount error: |cifs_mount failed'
  appliesTo: [task, storage, journal]
  specificity: 42
  title: Share could not be mounted
  cause: "The storage could not be mounted."
  nextStep: "Check the server, the share's name and the credentials. The node's kernel log has the details."
  sample: 'pvestatd[1611]: mount error: Refer to the mount.cifs(8) manual page (e.g. man mount.cifs) and kernel log messages (dmesg)'

- id: iscsi-connection-lost
  pattern: 'connection\d+:\d+: (ping timeout|detected conn error)|session recovery timed out'
  appliesTo: [journal]
  specificity: 76
  title: iSCSI connection was lost
  cause: "The connection to an iSCSI target was interrupted."
  nextStep: "Check the target server and the storage network, including its MTU."
  severity: warning
  minCount: 3
  coveredBy: [storage-offline]
  sample: 'kernel:  connection1:0: ping timeout of 5 secs expired, recv timeout 5, last rx 4295, last ping 4296, now 4297'

- id: iscsi-login-rejected
  pattern: 'iSCSI login failed due to authorization failure|login rejected: initiator|failed to authenticate with target'
  appliesTo: [task, storage, journal]
  specificity: 82
  title: iSCSI target rejected the login
  cause: "The iSCSI target rejected the node's initiator name or CHAP credentials."
  nextStep: "Allow the name from /etc/iscsi/initiatorname.iscsi on the target, and check the CHAP settings."
  sample: 'iscsiadm: initiator reported error (24 - iSCSI login failed due to authorization failure)'

- id: iscsi-unreachable
  pattern: 'iscsiadm: (Could not log ?in|cannot make connection|No portals found)|iscsid.*connect to \S+ failed'
  appliesTo: [task, storage, journal]
  specificity: 70
  title: iSCSI target is unreachable
  cause: "The node cannot log in to an iSCSI portal."
  nextStep: "Check that the target is running, and that the node can reach each of its advertised addresses on port 3260."
  sample: 'iscsid[901]: connect to 10.0.0.5:3260 failed (No route to host)'

- id: multipath-no-paths
  pattern: 'remaining active paths: 0'
  appliesTo: [journal]
  specificity: 82
  title: Multipath device has no path
  cause: "A multipath device lost all its paths, so the storage on it is unavailable."
  nextStep: "Check `multipath -ll`, the storage server and the links to it."
  severity: critical
  coveredBy: [storage-offline]
  sample: 'multipathd[801]: mpatha: remaining active paths: 0'

- id: quota-exceeded
  pattern: 'Disk quota exceeded|EDQUOT'
  appliesTo: [task, storage]
  specificity: 71
  category: noSpace
  title: Quota exceeded
  cause: "A dataset or share has reached its quota, so it has no space left for this task."
  nextStep: "Free up space there or raise the quota. For a container, enlarge its disk."
  sample: 'INFO: zstd: error 70 : Write error : cannot write block : Disk quota exceeded'

- id: root-file-system-full
  pattern: '[ ''"](/var/tmp|/tmp|/var/log|/var/lib/(pve|rrdcached|apt|dpkg)|/var/cache)[^ ]*.*No space left on device'
  appliesTo: [task, journal]
  specificity: 87
  title: Root file system is full
  cause: "The node's root file system is full."
  nextStep: "Free up space on it, for example old backups, ISO images and logs. `du -xh --max-depth=2 /` shows what uses it."
  fix: { tool: remove_old_kernels }
  command: 'du -xh --max-depth=3 / | sort -rh | head -n 20'
  coveredBy: [storage-full, disk]
  sample: 'pveproxy[2101]: unable to create output file ''/var/log/pve/tasks/1/x'' - No space left on device'

- id: read-only-file-system
  pattern: 'Read-only file system'
  appliesTo: [task, storage]
  specificity: 66
  title: File system is read-only
  cause: "The file system is read-only. It is mounted or exported that way, or the kernel remounted it after a disk error."
  nextStep: "Check the node's journal for disk errors and check the mount options. After errors, check the disk and the file system before you mount it read-write."
  sample: 'TASK ERROR: unable to create image: qemu-img: /mnt/data/images/100/vm-100-disk-0.raw: Read-only file system'

- id: io-error
  pattern: 'Input/output error'
  appliesTo: [task, storage]
  specificity: 40
  title: I/O error
  cause: "A storage returned an I/O error. A disk is failing or was disconnected, or a share was lost."
  nextStep: "Check the node's journal at that time, the disks' SMART values and the storage's connection."
  sample: 'TASK ERROR: unable to open file ''/mnt/data/images/100/vm-100-disk-0.raw'' - Input/output error'

- id: fuse-mount-gone
  pattern: 'Transport endpoint is not connected'
  appliesTo: [task, storage]
  specificity: 64
  title: Mount has lost its service
  cause: "The program behind a FUSE mount, such as /etc/pve, GlusterFS or rclone, has ended."
  nextStep: "Restart the service that provides the path in the log. For /etc/pve, that is pve-cluster."
  sample: 'TASK ERROR: unable to open file ''/mnt/cloud/dump/a.log'' - Transport endpoint is not connected'

- id: storage-command-timeout
  pattern: 'command ''(/s?bin/|/usr/s?bin/)?(zfs|zpool|lvs|vgs|lvcreate|lvremove|lvchange|qemu-img|rbd|showmount|rpcinfo) .*failed: got timeout'
  appliesTo: [task, storage]
  specificity: 54
  title: Storage did not respond in time
  cause: "A storage command timed out, because the storage is overloaded or does not respond."
  nextStep: "Check the node's I/O delay and the storage's health, and try again with less load. Avoid running backups, scrubs and replication at the same time."
  sample: 'command ''zfs snapshot rpool/data/vm-102-disk-0@__replicate_102-0_1767000000__'' failed: got timeout'

- id: storage-activation-failed
  pattern: '(could not|unable to) activate storage ''(?<storage>[^'']+)'''
  appliesTo: [task, storage]
  specificity: 26
  category: storage
  title: Storage could not be activated
  cause: "The storage {storage} could not be activated on the node."
  nextStep: "Check its disk or server, and run `pvesm status` on the node."
  coveredBy: [storage-offline]
  sample: 'TASK ERROR: could not activate storage ''nas'': got timeout'

- id: mount-unit-failed
  pattern: 'Failed to mount (mnt-\S+\.mount|/mnt/)'
  appliesTo: [journal]
  specificity: 52
  title: File system could not be mounted
  cause: "A disk or share under /mnt could not be mounted."
  nextStep: "Check that its disk or server is available, and read the mount unit's messages with `systemctl status`."
  sample: 'systemd[1]: Failed to mount mnt-data.mount - /mnt/data.'

- id: journal-no-space
  pattern: 'No space left on device'
  appliesTo: [journal]
  specificity: 66
  title: A file system is full
  cause: "A file system on the node ran out of space or inodes."
  nextStep: "Find it with `df -h` and `df -i`, and free up space."
  sample: 'systemd-journald[301]: Failed to open system journal: No space left on device'

- id: image-permission-denied
  pattern: 'Could not (re)?open ''[^'']+'': (Permission denied|Operation not permitted)'
  appliesTo: [task]
  specificity: 70
  title: Disk image is not accessible
  cause: "The node has no permission to open the disk image."
  nextStep: "Check the file's owner and mode, and the immutable attribute (`lsattr`). On NFS, check the export's root squash option."
  sample: 'kvm: -drive file=/mnt/pve/nfs/images/100/vm-100-disk-0.raw: Could not open ''/mnt/pve/nfs/images/100/vm-100-disk-0.raw'': Permission denied'

- id: nfs-locks-lost
  pattern: 'NFS: .*(lost \d+ locks|Lock reclaim failed)'
  appliesTo: [journal]
  specificity: 68
  title: NFS locks were lost
  cause: "The node lost its file locks on an NFS share, because the server restarted or was unreachable for too long. VMs on the share can get I/O errors."
  nextStep: "Check the NFS server and its network. Then stop and start the affected guests."
  sample: 'kernel: NFS: 192.0.2.5: lost 2 locks'

- id: nfs-lock-service-down
  pattern: 'lockd: server (?<server>\S+) not responding'
  appliesTo: [journal]
  specificity: 70
  title: NFS lock service does not respond
  cause: "The lock service of the NFS server {server} does not respond, so programs that lock files hang."
  nextStep: "Start rpc.statd on the server and open its ports, or use NFS 4."
  sample: 'kernel: lockd: server 192.0.2.5 not responding, still trying'

- id: smb-send-stuck
  pattern: 'CIFS:? VFS: .*(sends on sock \S+ stuck for 15 seconds|No writable handle in writepages)'
  appliesTo: [journal]
  specificity: 70
  title: Writes to an SMB share stall
  cause: "The SMB server does not accept data fast enough, or has dropped the connection, so writes stall or fail."
  nextStep: "Check the server's load, its disks and the network, including the MTU."
  sample: 'kernel: CIFS: VFS: \\192.0.2.5 sends on sock 00000000a1b2c3d4 stuck for 15 seconds'

- id: lun-out-of-space
  pattern: 'critical space allocation error, dev|Space allocation failed write protect'
  appliesTo: [journal]
  specificity: 85
  title: Thin-provisioned LUN is out of space
  cause: "The storage system has no space left for a thin-provisioned LUN, and rejects writes to it."
  nextStep: "Free up space in the pool on the storage system. Then check the guests' file systems."
  severity: critical
  sample: 'kernel: critical space allocation error, dev sdc, sector 123456 op 0x1:(WRITE) flags 0x0 phys_seg 1 prio class 0'

- id: lun-reserved
  pattern: 'sd [\d:]+ (\[\w+\] )?reservation conflict|reservation conflict error, dev'
  appliesTo: [journal]
  specificity: 76
  title: LUN is reserved by another host
  cause: "Another host holds a SCSI reservation on a LUN, so this node cannot write to it."
  nextStep: "Show the reservation with `sg_persist -r`, and check which hosts the LUN is mapped to."
  minCount: 3
  sample: 'kernel: sd 7:0:0:1: reservation conflict'

- id: multipath-path-failing
  pattern: 'device-mapper: multipath: .*Failing path'
  appliesTo: [journal]
  specificity: 61
  title: Multipath keeps losing paths
  cause: "Paths of a multipath device keep failing, which stalls its I/O each time."
  nextStep: "Find the path with `multipath -ll`, and check its cable, switch port and MTU."
  minCount: 5
  sample: 'kernel: device-mapper: multipath: 252:5: Failing path 8:32.'
