# Starting a container: LXC, its hooks, mount points, devices and ID maps.

- id: container-distribution-unsupported
  pattern: 'unsupported (and unexpected )?(debian|ubuntu|devuan|fedora|centos|suse|openEuler|alpine)[\w ]* (version|release) '''
  appliesTo: [task]
  specificity: 88
  title: Distribution release is not supported
  cause: "The node's pve-container package does not support the distribution release in this container, usually because the release is newer than the package."
  nextStep: "Update the node, which installs a newer pve-container, and try again. A Proxmox VE release past its end of life needs a major upgrade."
  fix: { tool: upgrade_node }
  sample: 'DEBUG    utils - ../src/lxc/utils.c:run_buffer:560 - Script exec /usr/share/lxc/hooks/lxc-pve-prestart-hook 106 lxc pre-start produced output: unsupported debian version ''14'''

- id: container-device-missing
  pattern: 'Device (?<device>/dev/\S+) does not exist|Could not get mode or device ID of (?<device>/dev/\S+)'
  appliesTo: [task]
  specificity: 85
  title: Passed-through device is missing
  cause: "The device {device}, which is passed through to the container, is missing on the node. It was unplugged, its driver is not loaded, or it got another number at boot."
  nextStep: "Look up the device's current name on the node and correct the container's device entry. A path under by-path or by-id does not change."
  command: 'pct config {vmid} | grep ^dev'
  sample: 'TASK ERROR: Device /dev/dri/card0 does not exist'

- id: container-bind-mount-missing
  pattern: '(^|: )directory ''(?<path>/[^'']+)'' does not exist'
  appliesTo: [task]
  specificity: 84
  title: Mount point source is missing
  cause: "The directory {path} is missing on the node, so it cannot be mounted. Its disk or share is probably not mounted."
  nextStep: "Mount the disk or share on the node, or correct the path of the container's bind mount point."
  sample: 'DEBUG    utils - Script exec /usr/share/lxc/hooks/lxc-pve-prestart-hook 106 lxc pre-start produced output: directory ''/mnt/media'' does not exist'

- id: container-prestart-failed
  pattern: 'Failed to run lxc\.hook\.pre-start'
  appliesTo: [task]
  specificity: 32
  title: Container could not be prepared
  cause: "Proxmox could not prepare the container. The usual reasons are a disk or bind mount point that cannot be mounted, a full root disk, and a distribution release that is too new for the node."
  nextStep: "Run `pct start` with the container's ID and `--debug` on the node, and read the line with \"produced output\". Check the container's mount points and storage."
  command: 'pct start {vmid} --debug'
  checks:
    - fact: '^missing path (?<slot>\w+): (?<path>.+)'
      cause: "The folder {path}, which the container mounts as {slot}, does not exist on the node."
      nextStep: "Mount the disk or share that holds {path}, or remove {slot} from the container. Then start it again."
      sample: 'missing path mp0: /mnt/nas/media'
    - fact: '^storage (?<storage>\S+): \w+, not active'
      cause: "The storage {storage}, which holds a disk of the container, is not active on the node."
      nextStep: "Bring {storage} back, and start the container again."
      sample: 'storage nfs: nfs, not active'
    - fact: '^storage (?<storage>\S+): \w+, full'
      cause: "The storage {storage}, which holds a disk of the container, is full."
      nextStep: "Free up space on {storage}, and start the container again."
      sample: 'storage local-lvm: lvmthin, full'
    - fact: '^untested paths: (?<paths>.+)'
      cause: "Proxmox could not prepare the container. It needs these folders of the node, which Jarvis could not test: {paths}."
      nextStep: "Check that these folders exist on the node. If they do, run `pct start` with the container's ID and `--debug`, and read the line with \"produced output\"."
      sample: 'untested paths: /mnt/nas/media (mp0)'
  sample: 'lxc_init: 845 Failed to run lxc.hook.pre-start for container "106"'

- id: container-old-systemd
  pattern: 'old systemd \(< v232\) detected|Failed to mount cgroup at /sys/fs/cgroup/systemd'
  appliesTo: [task, journal]
  specificity: 84
  title: Container's systemd is too old
  cause: "The container's systemd is too old for cgroup v2, which the node uses. This affects CentOS 7 and Ubuntu 16.04."
  nextStep: "Upgrade the distribution in the container, or move the workload to a VM. Proxmox VE 9 no longer supports cgroup v1."
  sample: 'WARN: old systemd (< v232) detected, container won''t run in a pure cgroupv2 environment! Please see documentation -> container -> cgroup version.'

- id: container-distribution-old
  pattern: 'Container Debian version ''[^'']+'' is too old|unsupported ancient Ubuntu version'
  appliesTo: [task]
  specificity: 86
  title: Distribution release is too old
  cause: "The distribution release in the container is too old for this Proxmox VE version."
  nextStep: "Move the workload to a container with a current release, or to a VM."
  sample: 'TASK ERROR: unable to restore CT 106 - unsupported ancient Ubuntu version ''12.04'''

- id: container-distribution-unknown
  pattern: 'unable to detect OS distribution|no such OS type '''
  appliesTo: [task]
  specificity: 80
  title: Distribution not recognized
  cause: "Proxmox cannot recognize the distribution in the container. Its root file system may be empty, damaged or not mounted."
  nextStep: "Inspect the root file system with `pct mount`. For a custom image, set the container's `ostype` to unmanaged."
  sample: 'TASK ERROR: unable to create CT 106 - unable to detect OS distribution'

- id: container-id-map-denied
  pattern: 'new[ug]idmap: [ug]id range .* not allowed'
  appliesTo: [task]
  specificity: 87
  title: ID map is not allowed
  cause: "The container's custom ID map (`lxc.idmap`) uses user or group IDs of the node that root is not allowed to map."
  nextStep: "Add those IDs for root to /etc/subuid and /etc/subgid on the node, or correct the `lxc.idmap` lines."
  sample: 'lxc_map_ids: 3701 newuidmap failed to write mapping "newuidmap: uid range [1000-1001) -> [1000-1001) not allowed": newuidmap 4211 0 100000 1000'

- id: container-id-map-invalid
  pattern: 'new[ug]idmap(: write to [ug]id_map failed| failed to write mapping)|Failed to set up id mapping'
  appliesTo: [task]
  specificity: 80
  title: ID map is invalid
  cause: "The container's ID map could not be applied. Its `lxc.idmap` ranges overlap or are not listed in /etc/subuid and /etc/subgid."
  nextStep: "Check that the ranges do not overlap, and that both files allow root to use them."
  sample: 'lxc_map_ids: 3701 newgidmap failed to write mapping "newgidmap: write to gid_map failed: Invalid argument": newgidmap 4211 0 100000 44'

- id: container-init-missing
  pattern: 'No such file or directory - Failed to exec "'
  appliesTo: [task]
  specificity: 84
  title: Container has no init program
  cause: "The container's init program is missing. Its root file system is empty, not mounted or damaged."
  nextStep: "Check that the container's storage is mounted (`zfs mount -a` on ZFS), and inspect it with `pct mount`. If the files are lost, restore a backup."
  sample: 'start: 2197 No such file or directory - Failed to exec "/sbin/init"'

- id: container-wrong-architecture
  pattern: 'Exec format error'
  appliesTo: [task]
  specificity: 84
  title: Container is for another CPU architecture
  cause: "The container's programs are built for another CPU architecture than the node's."
  nextStep: "Use a template for the node's architecture, usually amd64."
  sample: 'start: 2197 Exec format error - Failed to exec "/sbin/init"'

- id: container-mount-entry-failed
  pattern: 'Failed to setup mount entries'
  appliesTo: [task]
  specificity: 72
  title: Custom mount failed
  cause: "A custom mount of the container failed, usually because its source device or directory is missing on the node."
  nextStep: "Check the source path of each `lxc.mount.entry` line and correct it. Add `optional` to a mount that the container can start without."
  sample: 'lxc_setup: 4412 Failed to setup mount entries'

- id: container-file-system-damaged
  pattern: 'wrong fs type, bad option, bad superblock on /dev/|can''t read superblock on|mount\(2\) system call failed: Structure needs cleaning'
  appliesTo: [task]
  specificity: 82
  title: Container disk cannot be mounted
  cause: "The file system on the container's disk could not be mounted and is probably corrupted, for example after a power failure or a full thin pool."
  nextStep: "Check the storage's free space and health first. Copy the volume, then run `pct fsck` while the container is stopped, or restore a backup."
  sample: 'mount: /var/lib/lxc/.pve-staged-mounts/rootfs: wrong fs type, bad option, bad superblock on /dev/mapper/pve-vm--106--disk--0, missing codepage or helper program, or other error.'

- id: container-mount-failed
  pattern: 'command ''mount .*failed: exit code (32|255)'
  appliesTo: [task]
  specificity: 44
  title: Container disk could not be mounted
  cause: "A disk of the container could not be mounted. Its file system is damaged, or its volume is unavailable."
  nextStep: "Check the node's kernel log and the storage's state and free space. If the file system has errors, copy the volume and run `pct fsck`."
  sample: 'TASK ERROR: command ''mount /dev/dm-9 /var/lib/lxc/106/rootfs//'' failed: exit code 32'

- id: container-disk-full
  pattern: '(unable to open file|close|write to) ''/etc/.*(No space left on device|Disk quota exceeded)'
  appliesTo: [task]
  specificity: 85
  title: Container disk is full
  cause: "The container's root disk is full, so Proxmox cannot write its network and host name files."
  nextStep: "Add space to the root disk, or mount it with `pct mount` and free up space."
  fix: { tool: add_space }
  sample: 'DEBUG    utils - Script exec lxc-pve-prestart-hook 106 lxc pre-start produced output: unable to open file ''/etc/hosts.tmp.4211'' - Disk quota exceeded'

- id: container-file-immutable
  pattern: '(close \(rename\) atomic file|unable to open file) ''/etc/(resolv\.conf|host|network|systemd).*(Operation not permitted|Permission denied)'
  appliesTo: [task]
  specificity: 80
  title: Container file cannot be replaced
  cause: "Proxmox cannot update a file in the container's /etc. The file is immutable, or has the wrong owner after a change between privileged and unprivileged."
  nextStep: "Mount the container with `pct mount`, and check the file with `lsattr` and `ls -n`. To keep your own version, create a `.pve-ignore.` file for it instead of making it immutable."
  sample: 'DEBUG    utils - Script exec lxc-pve-prestart-hook 106 lxc pre-start produced output: close (rename) atomic file ''/etc/resolv.conf'' failed: Operation not permitted'

- id: container-network-failed
  pattern: 'Failed to create (network device|the network)|lxc_create_network_priv'
  appliesTo: [task]
  specificity: 40
  title: Container network could not be created
  cause: "The container's network device could not be created. Its bridge is usually missing, or does not accept its VLAN tag or MTU."
  nextStep: "Check that the bridge of each network device exists on the node, and check the VLAN tag and MTU. `pct start` with `--debug` shows the details."
  sample: 'lxc_create_network_priv: 3427 Success - Failed to create network device'

- id: container-physical-nic-missing
  pattern: 'Failed to (retrieve ifindex for|move network device) "|No link for physical interface'
  appliesTo: [task]
  specificity: 78
  title: Container network adapter is missing
  cause: "A physical network adapter that is assigned to the container is missing or could not be moved into it."
  nextStep: "Check the adapter's current name with `ip link`, and correct the container's `lxc.net` lines."
  sample: 'netdev_configure_server_phys: 1163 No such device - Failed to retrieve ifindex for "wlan0"'

- id: container-apparmor-failed
  pattern: 'Failed to (load generated|write|change) AppArmor profile|Failed to run apparmor_parser|Cannot use generated profile|apparmor_parser not available'
  appliesTo: [task]
  specificity: 76
  title: AppArmor profile could not be applied
  cause: "The container's AppArmor profile could not be loaded or applied."
  nextStep: "Check the container's custom `lxc.apparmor` lines, and that the apparmor package is installed and up to date on the node."
  sample: 'apparmor_prepare: 1088 Cannot use generated profile: apparmor_parser not available'

- id: container-cgroup-failed
  pattern: 'Failed to (setup|set up) (legacy |unified )?(device )?(cgroup|limits)|Failed to set "(memory|cpuset|cpu|devices)\.|Failed creating cgroups|Failed to create monitor cgroup'
  appliesTo: [task]
  specificity: 66
  title: Control group could not be set up
  cause: "The container's control group or one of its limits could not be set up."
  nextStep: "Check custom `lxc.cgroup` lines: cgroup v2 needs `lxc.cgroup2` keys and existing CPU numbers. A leftover cgroup disappears when the node reboots."
  sample: 'cgfsng_setup_limits: 3246 Invalid argument - Failed to set "cpuset.cpus" to "16-19"'

- id: container-config-invalid
  pattern: 'Failed to parse config|Unsupported config key|Invalid configuration line'
  appliesTo: [task]
  specificity: 76
  title: Container configuration is invalid
  cause: "LXC cannot read a line of the container's configuration, usually a custom `lxc.` line."
  nextStep: "Correct the line from the log in the container's file in /etc/pve/lxc."
  sample: 'lxc-start: 106: parse.c: lxc_file_for_each_line_mmap: 129 Failed to parse config file "/var/lib/lxc/106/config" at line "lxc.aa_profile = unconfined"'

- id: container-rootfs-missing
  pattern: 'missing ''rootfs'' configuration'
  appliesTo: [task]
  specificity: 84
  title: Container has no root disk
  cause: "The container's configuration has no root disk, usually after an interrupted creation or restore."
  nextStep: "Restore the container from a backup. If its volume still exists, add the `rootfs` line to its configuration again."
  sample: 'TASK ERROR: missing ''rootfs'' configuration'

- id: container-custom-hook-failed
  pattern: 'Failed to run (autodev|mount|pre-mount) hooks|Failed to run lxc\.hook\.(start-host|start|mount|autodev)'
  appliesTo: [task]
  specificity: 50
  title: Container hook failed
  cause: "An LXC hook failed while setting up the container's devices or mounts. Often a passed-through device or its driver is missing on the node, or lxcfs is not running."
  nextStep: "Run `pct start` with `--debug` to see the hook's output. Check the container's devices, its custom `lxc.hook` lines and the lxcfs service."
  sample: 'lxc_setup: 4437 Failed to run mount hooks'

- id: container-lxcfs-down
  pattern: 'lxcfs.*Transport endpoint is not connected|Transport endpoint is not connected.*lxcfs'
  appliesTo: [task]
  specificity: 78
  title: lxcfs is not running
  cause: "The lxcfs service, which provides /proc files to containers, has crashed on the node."
  nextStep: "Restart lxcfs. Containers that were already running need a restart as well."
  sample: 'DEBUG    utils - Script exec /usr/share/lxcfs/lxc.mount.hook 106 lxc mount produced output: ls: cannot access ''/var/lib/lxcfs/proc'': Transport endpoint is not connected'

- id: container-nvidia-failed
  pattern: 'nvidia-container-cli: .*(error|failed)'
  appliesTo: [task]
  specificity: 82
  title: NVIDIA driver is unavailable
  cause: "The container's NVIDIA hook could not use the GPU. The driver is not loaded or does not match its libraries, often after a kernel update."
  nextStep: "Check `nvidia-smi` and `dkms status` on the node, and rebuild the driver with the headers of the running kernel."
  sample: 'DEBUG    utils - Script exec /usr/share/lxc/hooks/nvidia produced output: nvidia-container-cli: initialization error: nvml error: driver not loaded'

- id: container-mount-symlink
  pattern: 'symlink encountered at: '
  appliesTo: [task]
  specificity: 82
  title: Mount point path contains a symlink
  cause: "The path of a bind mount point contains a symbolic link, which Proxmox does not follow."
  nextStep: "Use the real path, as `realpath` shows it, in the mount point."
  sample: 'DEBUG    utils - Script exec lxc-pve-prestart-hook produced output: symlink encountered at: /mnt/media'

- id: container-mount-owner
  pattern: 'failed to propagate (uid and gid|access mode) to mountpoint'
  appliesTo: [task]
  specificity: 82
  title: Owner of a mount point cannot be set
  cause: "Proxmox could not set the owner or mode of a mount point, because its source is read-only or a share that does not allow it."
  nextStep: "Update pve-container on the node, and check the share's root squash and read-only options."
  sample: 'DEBUG    utils - Script exec lxc-pve-prestart-hook produced output: failed to propagate uid and gid to mountpoint: Operation not permitted'

- id: container-subvolume-not-mounted
  pattern: 'cannot open directory \S*subvol-\d+-disk-\d+: No such file'
  appliesTo: [task]
  specificity: 83
  title: Container dataset is not mounted
  cause: "The container's ZFS dataset is not mounted on the node."
  nextStep: "Run `zfs mount -a` and read its errors. Check that the pool is imported at boot and that its key is loaded if it is encrypted."
  sample: 'TASK ERROR: cannot open directory //tank/subvol-106-disk-0: No such file or directory'

- id: kernel-keyring-limit
  pattern: 'Disk quota exceeded - Failed to create kernel keyring|(create|join) session key(ring)?: disk quota exceeded'
  appliesTo: [task, journal]
  specificity: 84
  title: Kernel keyring limit reached
  cause: "The containers have used up the kernel's key quota. The message mentions a disk quota, but no disk is full."
  nextStep: "Raise `kernel.keys.maxkeys` and `kernel.keys.maxbytes` with sysctl on the node."
  sample: 'lxc_setup_keyring: 1898 Disk quota exceeded - Failed to create kernel keyring'

- id: inotify-limit
  pattern: 'inotify.*(Too many open files|No space left on device|watch limit reached)|Failed to allocate directory watch'
  appliesTo: [task, journal]
  specificity: 84
  title: inotify limit reached
  cause: "The node's limit for inotify instances or watches is used up, which is common with many containers. No disk is full."
  nextStep: "Raise `fs.inotify.max_user_instances` and `fs.inotify.max_user_watches` with sysctl on the node."
  sample: 'systemd[1]: Failed to allocate directory watch: Too many open files'

- id: container-start-unexplained
  pattern: '^\w+: \d+ \w|startup for container ''\d+'' failed'
  appliesTo: [vzstart]
  specificity: 12
  title: Container did not start
  cause: "LXC could not start the container."
  nextStep: "Run `pct start` with the container's ID and `--debug` on the node to see the full error."
  sample: 'sync_wait: 34 An error occurred in another process (expected sequence number 7)'

- id: container-prestart-output
  pattern: 'lxc-pve-prestart-hook \d+ lxc pre-start produced output: \S'
  requires: 'Failed to run lxc\.hook\.pre-start'
  appliesTo: [task]
  specificity: 34
  title: Container could not be prepared
  cause: "Proxmox could not prepare the container's disks, mount points or system files. The quoted line gives the reason."
  nextStep: "Fix the error that follows \"produced output\" in the log, and start the container again."
  sample: |-
    DEBUG    utils - Script exec /usr/share/lxc/hooks/lxc-pve-prestart-hook 106 lxc pre-start produced output: failed to get device path
    lxc_init: 845 Failed to run lxc.hook.pre-start for container "106"

- id: container-mount-source-missing
  pattern: 'No such (file or directory|device) - Failed to mount "(?<source>[^"]+)" on'
  requires: 'Failed to setup mount entries'
  appliesTo: [task]
  specificity: 74
  title: Source of a custom mount is missing
  cause: "The device or directory {source}, which a custom `lxc.mount.entry` line mounts into the container, or its mount point is missing."
  nextStep: "Connect or mount it on the node, or correct the line. Add `optional` to a mount that the container can start without."
  sample: |-
    mount_entry: 2439 No such file or directory - Failed to mount "/dev/ttyUSB0" on "/usr/lib/x86_64-linux-gnu/lxc/rootfs/dev/ttyUSB0"
    lxc_setup: 4412 Failed to setup mount entries

- id: container-rootfs-denied
  pattern: 'Permission denied - (Failed to (mount|open|access|pin) .*rootfs|Failed to exec "|Could not access /var/lib/lxc)'
  appliesTo: [task]
  specificity: 76
  title: Container cannot access its root disk
  cause: "The container's mapped root user has no permission to access its root file system. The files' owners do not match its ID map, or a parent directory is closed to other users."
  nextStep: "Undo any manual change of `unprivileged` or `lxc.idmap`, and check the permissions of the path on the node. To change the privilege level, use backup and restore."
  sample: 'lxc_mount_rootfs: 1432 Permission denied - Failed to mount rootfs "/var/lib/lxc/106/rootfs" onto "/usr/lib/x86_64-linux-gnu/lxc/rootfs"'

- id: container-device-mount-failed
  pattern: 'No such (file or directory|device) - Failed to mount "(?<device>/dev/[^"]+)" on'
  appliesTo: [task]
  specificity: 73
  title: Passed-through device is missing
  cause: "The device {device}, which a custom `lxc.mount.entry` line passes to the container, could not be mounted. It is probably missing on the node or has another name."
  nextStep: "Look up the device's current name on the node and correct the line. Add `optional` if the container can start without it."
  sample: 'safe_mount: 1220 No such file or directory - Failed to mount "/dev/dri/card0" onto "/usr/lib/x86_64-linux-gnu/lxc/rootfs/dev/dri/card0"'
