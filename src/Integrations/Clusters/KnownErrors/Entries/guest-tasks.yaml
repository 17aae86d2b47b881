# Errors of any task on a guest: locks, configuration, permissions and interruptions.

- id: guest-locked
  pattern: '(VM|CT)( \d+)? is locked \((?<lock>[\w-]+)\)'
  appliesTo: [task]
  specificity: 80
  title: Guest is locked
  cause: "The guest has a {lock} lock. Either that task is still running, or it was interrupted and left a stale lock behind."
  nextStep: "If no such task is running, unlock the guest (`qm unlock` or `pct unlock` with its ID) and try again."
  fix: { tool: unlock_guest }
  sample: 'ERROR: Backup of VM 103 failed - CT is locked (backup)'

- id: guest-lock-timeout
  pattern: 'can''t lock file ''\S*(lock-\d+\.conf|pve-config-\d+\.lock)'''
  appliesTo: [task]
  specificity: 74
  title: Another task holds the guest's lock
  cause: "Another task on this guest was still running and held its lock file. Often this is a shutdown that the guest ignores."
  nextStep: "Wait for the guest's other task to finish, or stop that task in the task list. Then try again."
  command: 'pvenode task list --source active --vmid {vmid}'
  sample: 'TASK ERROR: can''t lock file ''/var/lock/qemu-server/lock-100.conf'' - got timeout'

- id: lock-timeout
  pattern: 'can''t lock file ''[^'']+'' - got timeout'
  appliesTo: [task]
  specificity: 60
  title: Another task holds a lock
  cause: "Another task was still running and held a lock that this task needs."
  nextStep: "Wait for the other task to finish, or stop it if it is stuck. Then try again."
  sample: 'TASK ERROR: can''t lock file ''/var/lock/pve-manager/pve-backup-jobs'' - got timeout'

- id: guest-protected
  pattern: 'protection mode enabled'
  appliesTo: [task]
  specificity: 82
  title: Guest is protected
  cause: "The guest's Protection option prevents removing or overwriting it and its disks."
  nextStep: "If you intend this change, turn off Protection in the guest's options and try again."
  sample: 'TASK ERROR: can''t remove VM 100 - protection mode enabled'

- id: guest-config-missing
  pattern: 'Configuration file ''\S+\.conf'' does not exist|unable to find configuration file for VM'
  appliesTo: [task]
  specificity: 66
  title: Guest is not on this node
  cause: "This node has no configuration for the guest. The guest was migrated or deleted, or the node was renamed."
  nextStep: "Run the task on the guest's current node. After a rename, look for the configuration under the old name in /etc/pve/nodes."
  sample: 'TASK ERROR: Configuration file ''nodes/pve1/qemu-server/100.conf'' does not exist'

- id: guest-id-taken
  pattern: '(VM|CT) \d+ already exists|config file already exists'
  appliesTo: [task]
  specificity: 78
  title: Guest ID is in use
  cause: "Another guest already has this ID."
  nextStep: "Choose a free ID."
  sample: 'TASK ERROR: unable to create VM 100 - VM 100 already exists on node ''pve2'''

- id: guest-already-running
  pattern: '(VM|CT) \d+ already running'
  appliesTo: [start]
  specificity: 70
  title: Guest is already running
  cause: "The guest was already running when the start was requested."
  nextStep: "Check the guest's console. If it hangs, restart the guest instead."
  sample: 'TASK ERROR: VM 100 already running'

- id: guest-is-template
  pattern: 'you can''t (start|take a snapshot|rollback).* a template'
  appliesTo: [task]
  specificity: 80
  title: Guest is a template
  cause: "The guest is a template, which cannot be started or changed."
  nextStep: "Clone the template and use the clone."
  sample: 'TASK ERROR: you can''t start a vm if it''s a template'

- id: guest-hook-script-failed
  pattern: 'hookscript error for \d+ on (pre-start|pre-stop)'
  appliesTo: [task]
  specificity: 70
  title: The guest's hook script failed
  cause: "The custom hook script in the guest's `hookscript` option failed or is missing, which aborts the task."
  nextStep: "Read the script's output in the log, and check that the script is on the snippets storage and is executable. Fix the script or correct the option."
  sample: 'TASK ERROR: hookscript error for 100 on pre-start: command ''/var/lib/vz/snippets/gpu.sh 100 pre-start'' failed: exit code 1'

- id: permission-check-failed
  pattern: 'Permission check failed \((?<path>/[^,]*), (?<privilege>[\w.|]+)'
  appliesTo: [task]
  specificity: 72
  category: access
  title: Missing Proxmox privilege
  cause: "The user or API token lacks the privilege {privilege} on {path}."
  nextStep: "Grant a role with that privilege in Proxmox under Datacenter → Permissions. A token with privilege separation needs its own permission."
  sample: 'TASK ERROR: Permission check failed (/sdn/zones/localnetwork/vmbr0, SDN.Use)'

- id: root-only
  pattern: 'only root can (set|pass|use|modify)|(only allowed|only possible) for root|user != root@pam'
  appliesTo: [task]
  specificity: 76
  title: Only root may do this
  cause: "Proxmox allows this setting only for the root@pam user, and not for other users or API tokens."
  nextStep: "Do this as root@pam. For PCI and USB devices, use a resource mapping instead."
  sample: 'TASK ERROR: only root can set ''hostpci0'' config for non-mapped devices'

- id: task-interrupted
  pattern: 'interrupted by signal|received interrupt'
  appliesTo: [task]
  specificity: 42
  category: cancelled
  title: Task was interrupted
  cause: "The task was interrupted, usually because a user stopped it or the node shut down."
  nextStep: "Run the task again. If nobody stopped it, check the node's journal at that time."
  sample: 'ERROR: Backup of VM 102 failed - interrupted by signal'

- id: task-worker-ended
  pattern: 'got unexpected control message'
  appliesTo: [task]
  specificity: 42
  title: Task ended before it started
  cause: "The task's process ended before it reported that it was ready, so the task was interrupted."
  nextStep: "Run the task again. If it fails again, check the node's journal at that time."
  sample: 'TASK ERROR: got unexpected control message:'

- id: process-killed
  pattern: 'failed: (got signal 9|exit code 137)'
  appliesTo: [task]
  specificity: 40
  title: A process of the task was killed
  cause: "A process of the task was killed, most often by the OOM killer when the node runs out of memory."
  nextStep: "Check the node's journal for an OOM kill at that time, and free up memory."
  sample: 'TASK ERROR: command ''zstd -q -d -c /mnt/pve/nfs/dump/a.vma.zst'' failed: got signal 9'

- id: permission-denied
  pattern: 'Permission denied|\bunauthorized\b'
  appliesTo: [task, storage]
  specificity: 28
  category: access
  title: Permission denied
  cause: "Access to a file, share or server was refused for lack of permission."
  nextStep: "Check the storage's credentials, and the owner and permissions of the path in the log."
  sample: 'TASK ERROR: unable to open file ''/mnt/data/images/100/vm-100-disk-0.raw'' - Permission denied'

- id: config-changed
  pattern: 'file change by other user|detected modified configuration'
  appliesTo: [task]
  specificity: 76
  title: Configuration changed meanwhile
  cause: "The configuration was changed by another user or task while this task was being prepared."
  nextStep: "Check the current configuration and try again."
  sample: 'TASK ERROR: checksum mismatch (file change by other user?)'

- id: guest-not-running
  pattern: '(VM|CT) \d+ (is )?not running'
  appliesTo: [stop, snapshot, migration, disk, vncproxy]
  specificity: 24
  title: Guest is not running
  cause: "The task needs a running guest, but the guest was stopped or its process had ended."
  nextStep: "Start the guest and try again. If nobody stopped it, check the node's journal at that time."
  sample: 'TASK ERROR: VM 100 not running'

- id: console-failed
  pattern: 'Failed to run vncproxy|failed waiting for client: timed out|connection timed out'
  appliesTo: [vncproxy, vncshell, termproxy, spiceproxy]
  specificity: 34
  title: Console did not connect
  cause: "The console session was not established."
  nextStep: "Check that the guest is running, that a reverse proxy forwards WebSockets, and that the nodes can reach each other over SSH."
  sample: 'TASK ERROR: Failed to run vncproxy.'

- id: perl-module-missing
  pattern: 'Can''t locate \S+\.pm in @INC|Compilation failed in require|Undefined subroutine &PVE::'
  appliesTo: [task, journal]
  specificity: 78
  title: Proxmox packages are inconsistent
  cause: "A Proxmox program cannot load its code, usually after an incomplete upgrade or an upgrade with `apt upgrade`."
  nextStep: "Check the repositories, then run `dpkg --configure -a` and `apt full-upgrade` on the node."
  sample: 'pvedaemon[1201]: Can''t locate PVE/RS/SDN.pm in @INC (you may need to install the PVE::RS::SDN module)'

- id: too-many-open-files
  pattern: 'Too many open files'
  appliesTo: [task, journal]
  specificity: 64
  title: Too many open files
  cause: "A process reached its limit for open files."
  nextStep: "Raise `LimitNOFILE` for the service in the log. For a VM, reduce the number of disks or network queues, or update the node."
  sample: 'kvm: virtio_bus_set_host_notifier: unable to init event notifier: Too many open files (-24)'

- id: guest-hibernated
  pattern: 'VM( \d+)? is locked \(suspended\)'
  appliesTo: [task]
  specificity: 82
  title: VM is hibernated
  cause: "The VM is hibernated, and its lock protects the saved state."
  nextStep: "Resume the VM, then try again."
  sample: 'ERROR: Backup of VM 102 failed - VM is locked (suspended)'

- id: container-mounted
  pattern: 'CT( \d+)? is locked \(mounted\)'
  appliesTo: [task]
  specificity: 82
  title: Container is mounted on the node
  cause: "The container is locked, because its file system was mounted on the node with `pct mount`."
  nextStep: "Run `pct unmount` with the container's ID, which also removes the lock."
  sample: 'TASK ERROR: CT is locked (mounted)'

- id: volume-id-invalid
  pattern: 'unable to parse (\w+ )?volume (ID|name|filename) ''(?<volume>[^'']+)'''
  appliesTo: [task]
  specificity: 72
  title: Volume name is invalid
  cause: "The volume name {volume} does not have the form that its storage expects."
  nextStep: "Correct it in the guest's configuration. `pvesm list` shows the valid names on a storage."
  sample: 'TASK ERROR: unable to parse volume ID ''vm-100-disk-0'''

- id: guest-agent-command-disabled
  pattern: '[Cc]ommand (?<request>guest-[a-z-]+) has been disabled'
  appliesTo: [task]
  specificity: 80
  title: Guest agent forbids the command
  cause: "The configuration of the VM's guest agent forbids {request}. RHEL, Rocky Linux and AlmaLinux forbid some commands by default."
  nextStep: "Allow {request} in /etc/sysconfig/qemu-ga in the VM, and restart qemu-guest-agent."
  sample: 'TASK ERROR: Agent error: Command guest-exec has been disabled: the command is not allowed'
