# Migrations, and the SSH connection between nodes that replication also uses.

- id: ssh-host-key-changed
  pattern: 'Host key verification failed|REMOTE HOST IDENTIFICATION HAS CHANGED'
  appliesTo: [task]
  specificity: 84
  title: SSH host key changed
  cause: "The SSH host key of the target node is unknown or has changed, for example after a reinstallation."
  nextStep: "If the change is expected, run `pvecm updatecerts` on both nodes and remove the old key from known_hosts with `ssh-keygen -R`. Then try again."
  command: 'pvecm updatecerts'
  sample: '2026-01-10 02:00:01 Host key verification failed.'

- id: migration-bind-mount
  pattern: 'cannot migrate local (bind|device) mount point ''(?<mount>[^'']+)'''
  appliesTo: [task]
  specificity: 86
  title: Bind mount prevents migration
  cause: "The container's mount point {mount} is a bind mount of a host path or device, which Proxmox cannot move to another node."
  nextStep: "If the same path exists on the target node, mark the mount point with `shared=1`. Otherwise, remove it before the migration and add it again afterwards."
  sample: '2026-01-10 02:00:01 ERROR: migration aborted (duration 00:00:00): cannot migrate local bind mount point ''mp1'''

- id: ssh-login-rejected
  pattern: 'Permission denied \(publickey|Too many authentication failures'
  appliesTo: [task]
  specificity: 82
  title: SSH login to the target node failed
  cause: "The target node rejected root's SSH key."
  nextStep: "Run `pvecm updatecerts` on both nodes. Check that the target's sshd allows root to log in with a key, and that /root/.ssh/authorized_keys links to /etc/pve/priv/authorized_keys."
  sample: '2026-01-10 02:00:01 root@192.0.2.11: Permission denied (publickey,password).'

- id: ssh-target-unreachable
  pattern: 'ssh: connect to host (?<host>\S+) port \d+: |ssh: Could not resolve hostname (?<host>[^\s:]+)'
  appliesTo: [task]
  specificity: 80
  title: Target node is unreachable over SSH
  cause: "The target node at {host} is unreachable over SSH. It is offline, its address has changed, or its SSH port is closed or blocked."
  nextStep: "Check that the node is online and that sshd listens on port 22. Check its address in /etc/hosts, the migration network and the firewall."
  sample: '2026-01-10 02:00:01 ssh: connect to host 192.0.2.11 port 22: No route to host'

- id: ssh-connection-lost
  pattern: 'client_loop: send disconnect|kex_exchange_identification|Connection (closed|reset) by \S+ port \d+|Connection to \S+ closed by remote host|Timeout, server \S+ not responding|Corrupted MAC on input|ssh_dispatch_run_fatal'
  appliesTo: [task]
  specificity: 60
  title: SSH connection was lost
  cause: "The SSH connection between the nodes broke."
  nextStep: "Check the target node's journal, and check the network between the nodes for packet loss and differing MTUs."
  sample: '2026-01-10 02:00:01 client_loop: send disconnect: Broken pipe'

- id: ssh-config-invalid
  pattern: 'Bad configuration option|Bad owner or permissions on|UNPROTECTED PRIVATE KEY FILE|no matching (cipher|key exchange method|host key type|MAC) found|Bad SSH2 cipher spec'
  appliesTo: [task]
  specificity: 82
  title: SSH configuration is invalid
  cause: "SSH cannot connect because of an invalid option, wrong file permissions or algorithms that the nodes do not share."
  nextStep: "Run the ssh command from the log by hand, and correct /root/.ssh/config or the target's sshd configuration."
  sample: '2026-01-10 02:00:01 Unable to negotiate with 192.0.2.11 port 22: no matching cipher found.'

- id: ssh-connect-failed
  pattern: 'Can''t connect to destination address using public key'
  appliesTo: [task]
  specificity: 40
  title: Cannot connect to the target node
  cause: "The node could not log in to the target node over SSH."
  nextStep: "Check that the target is online, run `pvecm updatecerts` on both nodes, and try the ssh command from the log by hand."
  sample: '2026-01-10 02:00:01 ERROR: migration aborted (duration 00:00:00): Can''t connect to destination address using public key'

- id: ssh-remote-command-failed
  pattern: 'pvesr prepare-local-job .*failed: exit code 255'
  appliesTo: [migration, replication]
  specificity: 22
  title: Target node could not prepare the replication
  cause: "The SSH connection to the target node failed, or the command there ended with an error."
  nextStep: "Check that the target node is online and that its storage is active, and run the ssh command from the log by hand to see the error."
  sample: 'command ''/usr/bin/ssh -e none -o ''BatchMode=yes'' -o ''HostKeyAlias=pve2'' root@192.0.2.11 -- pvesr prepare-local-job 102-0'' failed: exit code 255'

- id: ssh-shell-output
  pattern: 'no tunnel (IP|port) received|malformed JSON string|tunnel replied ''.*'' to command ''version'''
  appliesTo: [migration, replication]
  specificity: 66
  title: Unexpected output from the target node
  cause: "The target node sent unexpected text over SSH. Often root's shell prints a banner or runs a program at login."
  nextStep: "Make /root/.bashrc on the target print nothing in non-interactive sessions."
  sample: 'end replication job with error: malformed JSON string, neither tag, array, object, number, string or atom, at character offset 0'

- id: migration-local-cdrom
  pattern: 'local cdrom image|can''t migrate local cdrom drive|with local CD/DVD'
  appliesTo: [task]
  specificity: 86
  title: Local ISO image prevents migration
  cause: "The VM's CD/DVD drive uses an ISO image or drive that exists only on this node."
  nextStep: "Eject the image, or move it to a shared storage."
  fix: { tool: eject_iso }
  sample: '2026-01-10 02:00:01 can''t migrate local disk ''local:iso/debian-12.iso'': local cdrom image'

- id: migration-local-devices
  pattern: 'can''t (live )?migrate (running )?VM which uses (local|following mapped) devices'
  appliesTo: [task]
  specificity: 86
  title: Passed-through device prevents migration
  cause: "The VM uses a passed-through PCI or USB device of this node, which cannot move with it."
  nextStep: "Remove the device before the migration, or use a resource mapping that covers both nodes and migrate the VM while it is stopped."
  sample: '2026-01-10 02:00:01 ERROR: migration aborted (duration 00:00:00): can''t migrate VM which uses local devices: hostpci0'

- id: migration-local-disks
  pattern: 'can''t live migrate attached local disks without'
  appliesTo: [task]
  specificity: 85
  title: Local disks need storage migration
  cause: "The VM has disks on a local storage, and the migration was started without the option to copy them."
  nextStep: "Migrate with `--with-local-disks`, or move the disks to a shared storage. HA needs shared or replicated disks."
  sample: '2026-01-10 02:00:01 can''t migrate local disk ''local-lvm:vm-100-disk-0'': can''t live migrate attached local disks without with-local-disks option'

- id: migration-snapshot
  pattern: 'non-migratable snapshot exists|online storage migration not possible if (non-replicated )?snapshot exists|migration with snapshots not supported'
  appliesTo: [task]
  specificity: 86
  title: Snapshot prevents migration
  cause: "A local disk of the guest has a snapshot, which this kind of migration cannot copy."
  nextStep: "Delete the guest's snapshots, which removes those restore points, or use backup and restore. On ZFS and qcow2, an offline migration keeps them."
  sample: '2026-01-10 02:00:01 can''t migrate local disk ''local-lvm:vm-100-disk-0'': non-migratable snapshot exists'

- id: migration-linked-clone
  pattern: 'can''t migrate .*(clone of ''|referenced by linked clone)'
  appliesTo: [task]
  specificity: 84
  title: Linked clone prevents migration
  cause: "A local disk is a linked clone or the base of one, so it cannot move on its own."
  nextStep: "Move the clone's disk to another storage, which makes it independent, or create a full clone."
  sample: '2026-01-10 02:00:01 ERROR: can''t migrate ''local-zfs:base-9000-disk-0/vm-100-disk-0'' as it''s a clone of ''base-9000-disk-0'''

- id: migration-host-path
  pattern: 'can''t migrate local disk .*local file/device'
  appliesTo: [task]
  specificity: 85
  title: Passed-through disk prevents migration
  cause: "The VM uses a physical disk or file of this node."
  nextStep: "Detach that disk before the migration. If the target has the same device at the same path, mark the disk with `shared=1`."
  sample: '2026-01-10 02:00:01 can''t migrate local disk ''/dev/disk/by-id/ata-WDC_WD40EFRX'': local file/device'

- id: migration-foreign-volume
  pattern: 'owned by other (VM|guest)|detected not supported aliased volumes'
  appliesTo: [task]
  specificity: 82
  title: Disk belongs to another guest
  cause: "A volume belongs to another guest, or is listed through two storages with the same location."
  nextStep: "Reassign or detach the volume, or remove the duplicate storage definition."
  sample: '2026-01-10 02:00:01 can''t migrate local disk ''local-lvm:vm-101-disk-0'': owned by other VM (owner = VM 101)'

- id: migration-storage-types
  pattern: 'cannot migrate from storage type|no matching import/export format|can''t migrate .*storage type ''[^'']+'' not supported'
  appliesTo: [task]
  specificity: 84
  title: Storage types are incompatible
  cause: "An offline migration cannot copy the volume between these storage types."
  nextStep: "Select a target storage of the same type, move the disk to a shared storage first, or migrate a VM while it is running."
  sample: '2026-01-10 02:00:01 ERROR: storage migration for ''local-zfs:vm-100-disk-0'' to storage ''local-lvm'' failed - cannot migrate from storage type ''zfspool'' to ''lvmthin'''

- id: migration-needs-online
  pattern: 'can''t migrate running VM without --online|running container can only be migrated in restart mode|lxc live migration is currently not implemented|migrate running container without'
  appliesTo: [task]
  specificity: 82
  title: Running guest needs another migration mode
  cause: "The guest is running. A VM then needs an online migration, and a container needs restart mode."
  nextStep: "Migrate again in that mode, or shut the guest down first."
  sample: 'TASK ERROR: can''t migrate running VM without --online'

- id: migration-vnc-clipboard
  pattern: '''clipboard'' set to ''vnc'' are not live migratable'
  appliesTo: [task]
  specificity: 84
  title: VNC clipboard prevents live migration
  cause: "The VM's display uses the VNC clipboard, which its machine version cannot migrate live."
  nextStep: "Set the display's clipboard to Default and restart the VM, or migrate it while it is stopped."
  sample: '2026-01-10 02:00:01 ERROR: migration aborted (duration 00:00:00): VMs with ''clipboard'' set to ''vnc'' are not live migratable with QEMU/machine versions older than 10.1!'

- id: migration-target-too-old
  pattern: 'target node .*too old|tunnel endpoint (too old|not compatible)|Unknown option: [\w-]+'
  appliesTo: [migration, replication]
  specificity: 82
  title: Target node is too old
  cause: "The target node runs an older Proxmox VE version that lacks a feature this task needs."
  nextStep: "Update the target node to the same version as the source."
  sample: '2026-01-10 02:00:01 [pve2] Unknown option: with-conntrack-state'

- id: migration-cpu-mismatch
  pattern: 'failed to set MSR|kvm_(buf_set|put)_msrs|Putting registers after init|error while loading state for instance \S+ of device ''cpu'''
  appliesTo: [migration]
  specificity: 84
  title: CPUs of the nodes differ
  cause: "The target node's CPU cannot take over the running VM's CPU state. This happens with the CPU type host on nodes with different CPUs."
  nextStep: "Select a CPU type that both nodes support, such as x86-64-v2-AES, and restart the VM, or migrate it while it is stopped."
  sample: '2026-01-10 02:00:01 [pve2] kvm: error: failed to set MSR 0x38f to 0x7000000ff'

- id: migration-state-rejected
  pattern: 'load of migration failed|error while loading state for instance|Unknown savevm section|get_pci_config_device: Bad config data'
  appliesTo: [migration]
  specificity: 72
  title: Target rejected the VM's state
  cause: "QEMU on the target could not load the running VM's state, usually because the nodes have different versions or settings."
  nextStep: "Update the target to at least the source's version, or migrate the VM while it is stopped."
  sample: '2026-01-10 02:00:01 [pve2] kvm: load of migration failed: Invalid argument'

- id: migration-resume-failed
  pattern: 'resume failed - VM \d+ (not running|qmp command)'
  appliesTo: [migration]
  specificity: 62
  title: VM stopped on the target node
  cause: "The VM's process on the target ended right after the transfer. The usual reason is the CPU type host on nodes with different CPUs, or different QEMU versions."
  nextStep: "Start the VM on the target and check that node's journal. Use a CPU type that both nodes support, such as x86-64-v2-AES."
  sample: '2026-01-10 02:00:01 ERROR: tunnel replied ''ERR: resume failed - VM 100 not running'' to command ''resume 100'''

- id: migration-connection-lost
  pattern: 'migration status error: failed|Unable to write to socket|too many query migrate failures'
  appliesTo: [migration]
  specificity: 48
  title: Migration stream was interrupted
  cause: "The transfer of the VM's memory broke off. QEMU on one of the nodes ended, or the connection was lost."
  nextStep: "Check the target node's journal for a QEMU error or an OOM kill, and check the migration network."
  sample: '2026-01-10 02:00:01 migration status error: failed - Unable to write to socket: Broken pipe'

- id: migration-network-address
  pattern: 'could not get migration ip|no IP address configured on local node for network|failed to get ip for node|multiple addresses configured on local node for network'
  appliesTo: [task]
  specificity: 84
  title: No address in the migration network
  cause: "A node has no address, or several, in the configured migration network."
  nextStep: "Give each node exactly one address in that network, or correct the migration settings in Proxmox under Datacenter → Options."
  sample: 'could not get migration ip: no IP address configured on local node for network ''10.10.10.0/24'''

- id: migration-tunnel-failed
  pattern: 'can''t open migration tunnel|migration socket \S+ did not get ready|failed to connect to tunnel at|open failed: administratively prohibited'
  appliesTo: [migration]
  specificity: 56
  title: Migration tunnel failed
  cause: "The tunnel for the migration could not be opened."
  nextStep: "Check that sshd on the target allows forwarding. For an insecure migration, allow TCP ports 60000 to 60050 between the nodes."
  sample: '2026-01-10 02:00:01 ERROR: online migrate failure - Timeout, migration socket /run/qemu-server/100.migrate did not get ready'

- id: migration-volume-exists
  pattern: 'volume ''?[^ '']+''? already exists|file ''[^'']+'' already exists|destination ''[^'']+'' exists'
  appliesTo: [migration, replication]
  specificity: 82
  title: Volume already exists on the target
  cause: "The target storage already has a volume with this name, usually left by an earlier migration or replication."
  nextStep: "Check that no guest uses that volume on the target and that it holds nothing you need. Then rename or remove it and try again."
  sample: '2026-01-10 02:00:01 102-0: volume ''rpool/data/vm-102-disk-0'' already exists'

- id: migration-target-offline
  pattern: 'target node (is not online|''[^'']+'' is (not online|offline))|no such cluster node'
  appliesTo: [task]
  specificity: 78
  title: Target node is offline
  cause: "The target node is offline or is not a member of the cluster."
  nextStep: "Bring the node online, or select another target."
  coveredBy: [quorum-lost, node-offline]
  sample: 'TASK ERROR: no such cluster node ''pve4'''
