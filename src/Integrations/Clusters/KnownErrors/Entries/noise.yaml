# Lines that look like errors, but also occur in successful tasks and in the journal of a healthy node.

- id: noise-thin-overprovisioned
  kind: noise
  pattern: 'Sum of all thin volume sizes|You have not turned on protection against thin pools|Set activation/thin_pool_autoextend_threshold'
  appliesTo: [task, journal]
  sample: 'WARNING: You have not turned on protection against thin pools running out of space.'

- id: noise-lvm-descriptor-leaked
  kind: noise
  pattern: 'File descriptor \d+ .* leaked on'
  appliesTo: [task, journal]
  sample: 'File descriptor 7 (pipe:[31337]) leaked on lvs invocation. Parent PID 1201: perl'

- id: noise-lvm-zero-out
  kind: noise
  pattern: 'zero out finished \(note:'
  appliesTo: [task]
  sample: 'zero out finished (note: ''No space left on device'' is ok here): write: No space left on device'

- id: noise-cloud-init-iso
  kind: noise
  pattern: 'generating cloud-init ISO'
  appliesTo: [task]
  sample: 'generating cloud-init ISO'

- id: noise-swtpm-state-kept
  kind: noise
  pattern: 'swtpm_setup: (Not overwriting existing state file|Starting vTPM|Successfully)|stopping swtpm instance'
  appliesTo: [task]
  sample: 'swtpm_setup: Not overwriting existing state file.'

- id: noise-efi-temporary-vars
  kind: noise
  pattern: 'no efidisk configured! Using temporary efivars disk|EFI disk without ''ms-cert='
  appliesTo: [task]
  sample: 'WARN: no efidisk configured! Using temporary efivars disk.'

- id: noise-qemu-cpu-feature-warning
  kind: noise
  pattern: 'warning: host doesn''t support requested feature.*\.(svm|vmx|pcid|npt|nrip-save)'
  appliesTo: [task]
  sample: 'kvm: warning: host doesn''t support requested feature: CPUID.80000001H:ECX.svm [bit 2]'

- id: noise-pci-no-reset
  kind: noise
  pattern: 'no available reset mechanism|failed to reset PCI device .* but trying to continue|error writing ''1'' to ''\S+/reset'': Inappropriate ioctl'
  appliesTo: [task]
  sample: 'kvm: vfio: Cannot reset device 0000:01:00.1, no available reset mechanism.'

- id: noise-iothread-ignored
  kind: noise
  pattern: 'iothread is only valid with virtio disk'
  appliesTo: [task]
  sample: 'WARN: iothread is only valid with virtio disk or virtio-scsi-single controller, ignoring'

- id: noise-tar-ignored
  kind: noise
  pattern: 'tar: .*: socket ignored|Total bytes (written|read):'
  appliesTo: [task]
  sample: 'INFO: tar: ./var/spool/postfix/public/pickup: socket ignored'

- id: noise-backup-exclusions
  kind: noise
  pattern: 'INFO: (excluding|including) (bind |device |volume )?mount point|INFO: (exclude|include) disk '
  appliesTo: [backup]
  sample: 'INFO: excluding bind mount point mp0 (''/data'') from backup (not a volume)'

- id: noise-backup-mode-fallback
  kind: noise
  pattern: 'mode failure - some volumes do not support snapshots|trying ''suspend'' mode instead'
  appliesTo: [backup]
  sample: 'INFO: mode failure - some volumes do not support snapshots'

- id: noise-backup-freeze-skipped
  kind: noise
  pattern: 'skipping guest-agent ''fs-freeze''|skipping guest filesystem freeze'
  appliesTo: [backup]
  sample: 'INFO: skipping guest-agent ''fs-freeze'', agent configured but not running?'

- id: noise-backup-bitmap
  kind: noise
  pattern: 'dirty-bitmap status: |No previous manifest available'
  appliesTo: [backup]
  sample: 'INFO: scsi0: dirty-bitmap status: existing bitmap was invalid and has been cleared'

- id: noise-backup-command-line
  kind: noise
  pattern: 'INFO: (starting new backup job: |run: )'
  appliesTo: [backup]
  sample: 'INFO: starting new backup job: vzdump 102 --mailnotification failure --storage local'

- id: noise-notification-sent
  kind: noise
  pattern: 'notified via target'
  appliesTo: [task, journal]
  sample: 'INFO: notified via target `mail-to-root`'

- id: noise-lxc-debug-log
  kind: noise
  pattern: '(^|\s)(INFO|TRACE|NOTICE) +\w+ - \S+\.c:'
  appliesTo: [task]
  sample: 'INFO     lsm - ../src/lxc/lsm/lsm.c:lsm_init_static:38 - Initialized LSM security driver AppArmor'

- id: noise-lxc-nesting-hint
  kind: noise
  pattern: 'Systemd \d+ detected\. You may need to enable nesting'
  appliesTo: [task]
  sample: 'WARN: Systemd 252 detected. You may need to enable nesting.'

- id: noise-locale
  kind: noise
  pattern: 'perl: warning: (Setting locale failed|Please check that your locale|Falling back to)'
  appliesTo: [task]
  sample: 'perl: warning: Setting locale failed.'

- id: noise-ssh-key-added
  kind: noise
  pattern: 'Warning: Permanently added .* known hosts'
  appliesTo: [task]
  sample: 'Warning: Permanently added ''pve2'' (ED25519) to the list of known hosts.'

- id: noise-migration-conntrack
  kind: noise
  pattern: 'conntrack state migration not supported or disabled'
  appliesTo: [task]
  sample: '2026-01-10 02:00:01 conntrack state migration not supported or disabled, active connections might get dropped'

- id: noise-apt-progress
  kind: noise
  pattern: '^(Hit|Get|Ign):\d+ |is configured multiple times in|Key is stored in legacy trusted\.gpg'
  appliesTo: [update]
  sample: 'Hit:1 http://deb.debian.org/debian trixie InRelease'

- id: noise-apparmor-audit
  kind: noise
  pattern: 'apparmor="(STATUS|ALLOWED)"|apparmor="DENIED"(?!.*(fstype="(nfs|cifs|rpc_pipefs)|name="/run/systemd/(unit-root|mount-rootfs)|"userns_create")).* profile="(lxc-|/usr/bin/lxc-start)|apparmor="DENIED".*namespace="root//lxc-|kauditd_printk_skb: \d+ callbacks suppressed'
  appliesTo: [journal]
  sample: 'kernel: audit: type=1400 audit(1767000000.1:42): apparmor="DENIED" operation="mount" class="mount" info="failed flags match" error=-13 profile="lxc-103_</var/lib/lxc>" name="/"'

- id: noise-bridge-port-state
  kind: noise
  pattern: 'port \d+\((tap|veth|fw)\w+\) entered (blocking|forwarding) state|(entered|left) (promiscuous|allmulticast) mode'
  appliesTo: [journal]
  sample: 'kernel: vmbr0: port 2(tap104i0) entered forwarding state'

- id: noise-ovs-no-port
  kind: noise
  pattern: 'no port named (tap|fwln|veth)\d+'
  appliesTo: [journal]
  sample: 'ovs-vsctl[4211]: ovs|00002|db_ctl_base|ERR|no port named tap100i0'

- id: noise-kvm-ignored-msr
  kind: noise
  pattern: '(ignored|unhandled) (rdmsr|wrmsr)|kvm_(msr_ignored_check|pr_unimpl_wrmsr|do_msr_access):'
  appliesTo: [journal]
  sample: 'kernel: kvm: kvm [2101]: ignored rdmsr: 0x4e2 data 0x0'

- id: noise-split-lock
  kind: noise
  pattern: 'x86/split lock detection: (?!#AC: .*KVM)'
  appliesTo: [journal]
  sample: 'kernel: x86/split lock detection: #AC: crashing the kernel on kernel split_locks and warning on user-space split_locks'

- id: noise-acpi-firmware
  kind: noise
  pattern: 'ACPI (BIOS )?(Error|Warning)|\[Firmware (Bug|Warn)\]|_OSC: platform does not support'
  appliesTo: [journal]
  sample: 'kernel: ACPI BIOS Error (bug): Could not resolve symbol [\_SB.PCI0.GPP0], AE_NOT_FOUND (20230628/dswload2-162)'

- id: noise-module-taint
  kind: noise
  pattern: 'taints kernel|Disabling lock debugging due to kernel taint|module verification failed: signature'
  appliesTo: [journal]
  sample: 'kernel: zfs: module license ''CDDL'' taints kernel.'

- id: noise-cpu-vulnerability-notice
  kind: noise
  pattern: 'CPU bug present and SMT on|Spectre V\d ?:|Speculative (Return Stack Overflow|Store Bypass):|RETBleed:|SGX disabled'
  appliesTo: [journal]
  sample: 'kernel: MDS CPU bug present and SMT on, data leak possible.'

- id: noise-boot-error-reporting
  kind: noise
  pattern: 'RAS: Correctable Errors collector|ERST: Error Record Serialization|AER: enabled with IRQ|EDAC MC: Ver:|EDAC MC\d+: Giving out device|MCE: In-kernel MCE decoding|NMI watchdog: Enabled'
  appliesTo: [journal]
  sample: 'kernel: RAS: Correctable Errors collector initialized.'

- id: noise-empty-sata-port
  kind: noise
  pattern: 'ata\d+: SATA link down \(SStatus [04]'
  appliesTo: [journal]
  sample: 'kernel: ata3: SATA link down (SStatus 0 SControl 300)'

- id: noise-optional-firmware
  kind: noise
  pattern: 'regulatory\.db|Bluetooth: hci\d|Unknown kernel command line parameters'
  appliesTo: [journal]
  sample: 'kernel: platform regulatory.0: Direct firmware load for regulatory.db failed with error -2'

- id: noise-perf-interrupt
  kind: noise
  pattern: 'perf: interrupt took too long|hrtimer: interrupt took|workqueue: \S+( \S+)? hogged CPU'
  appliesTo: [journal]
  sample: 'kernel: perf: interrupt took too long (2503 > 2500), lowering kernel.perf_event_max_sample_rate to 79000'

- id: noise-removable-drive
  kind: noise
  pattern: 'I/O error, dev (fd|sr)\d|No Caching mode page found|Assuming drive cache: write through'
  appliesTo: [journal]
  sample: 'kernel: I/O error, dev fd0, sector 0 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0'

- id: noise-container-mount
  kind: noise
  pattern: 'write access unavailable, skipping orphan cleanup|overlayfs: .*(falling back to|does not support file handles)'
  appliesTo: [journal]
  sample: 'kernel: EXT4-fs (dm-9): write access unavailable, skipping orphan cleanup'

- id: noise-pmxcfs-before-corosync
  kind: noise
  pattern: 'crit: (quorum|cmap|cpg)_initialize failed|\[(quorum|confdb|dcdb|status)\] crit: can''t initialize service'
  appliesTo: [journal]
  sample: 'pmxcfs[1102]: [quorum] crit: quorum_initialize failed: 2'

- id: noise-rrd-update
  kind: noise
  pattern: 'RRDC? update error|rrd_update_r .* illegal attempt to update'
  appliesTo: [journal]
  sample: 'pmxcfs[1102]: [status] notice: RRDC update error /var/lib/rrdcached/db/pve2-storage/pve1/local: -1'

- id: noise-proxy-client-gone
  kind: noise
  pattern: 'proxy detected vanished client connection|problem with client .*(Connection (reset|timed out)|Broken pipe)|got inotify poll request in wrong process'
  appliesTo: [journal]
  sample: 'pveproxy[2101]: proxy detected vanished client connection'

- id: noise-console-closed
  kind: noise
  pattern: 'command ''\S*termproxy .* failed: exit code|Failed to run vncproxy'
  appliesTo: [journal]
  sample: 'pvedaemon[52011]: command ''/usr/bin/termproxy 5900 --path /nodes/pve1 --perm Sys.Console -- /bin/login -f root'' failed: exit code 1'

- id: noise-guest-agent-ping
  kind: noise
  pattern: 'command ''guest-(ping|info|get-[\w-]+|network-get-interfaces)'' failed'
  appliesTo: [journal]
  sample: 'pvedaemon[1201]: VM 100 qmp command failed - VM 100 qmp command ''guest-ping'' failed - got timeout'

- id: noise-qmeventd-reset
  kind: noise
  pattern: 'qmeventd(\[\d+\])?: read: Connection reset by peer'
  appliesTo: [journal]
  sample: 'qmeventd[901]: read: Connection reset by peer'

- id: noise-smart-attribute-change
  kind: noise
  pattern: 'SMART (Usage|Prefailure) Attribute: \d+ \S+ changed from|not found in smartd database'
  appliesTo: [journal]
  sample: 'smartd[880]: Device: /dev/sda [SAT], SMART Usage Attribute: 194 Temperature_Celsius changed from 66 to 65'

- id: noise-nfs-blkmapd
  kind: noise
  pattern: 'open pipe file /run/rpc_pipefs/nfs/blocklayout failed'
  appliesTo: [journal]
  sample: 'blkmapd[701]: open pipe file /run/rpc_pipefs/nfs/blocklayout failed: No such file or directory'

- id: noise-unit-condition
  kind: noise
  pattern: 'skipped because (of an unmet|no trigger) condition|Condition check resulted in'
  appliesTo: [journal]
  sample: 'systemd[1]: systemd-pcrmachine.service was skipped because of an unmet condition check (ConditionSecurity=measured-uki).'

- id: noise-ssh-session
  kind: noise
  pattern: 'deprecated reading of user environment|Received disconnect from .*disconnected by user'
  appliesTo: [journal]
  sample: 'sshd[4211]: pam_env(sshd:session): deprecated reading of user environment enabled'

- id: noise-postfix-settings
  kind: noise
  pattern: 'using backwards-compatible default setting|Postfix is (running with|using) backwards-compatible'
  appliesTo: [journal]
  sample: 'postfix[1301]: Postfix is running with backwards-compatible default settings'

- id: noise-watchdog-at-shutdown
  kind: noise
  pattern: 'watchdog\d: watchdog did not stop'
  appliesTo: [journal]
  sample: 'kernel: watchdog: watchdog0: watchdog did not stop!'

- id: noise-source-storage-offline
  kind: noise
  pattern: 'Used shared storage ''[^'']+'' is not online on source node'
  appliesTo: [migration]
  sample: '2026-01-10 02:00:01 Used shared storage ''nas'' is not online on source node!'

- id: noise-no-physical-cdrom
  kind: noise
  pattern: 'no physical CD-ROM available, ignoring'
  appliesTo: [task]
  sample: 'WARN: no physical CD-ROM available, ignoring'

- id: noise-guest-stopped-during-poll
  kind: noise
  pattern: 'unable to get PID for CT \d+ \(not running\?\)|unable to get memory stat for \d+|qmp command failed - (VM \d+ not running|unable to open monitor socket)'
  appliesTo: [journal]
  sample: 'pvestatd[211]: unable to get PID for CT 101 (not running?)'

- id: noise-pmxcfs-after-corosync
  kind: noise
  pattern: 'crit: (cmap|quorum|cpg)_(dispatch|leave|finalize|track_delete)( \w+)? failed'
  appliesTo: [journal]
  sample: 'pmxcfs[397]: [confdb] crit: cmap_dispatch failed: 2'

- id: noise-lxcfs-start-stop
  kind: noise
  pattern: 'failed to unmount /var/lib/lxcfs|Ignoring invalid max threads value'
  appliesTo: [journal]
  sample: 'lxcfs[137]: Ignoring invalid max threads value 4294967295 > max (100000).'

- id: noise-locale-file
  kind: noise
  pattern: 'Unable to open env file: /etc/default/locale'
  appliesTo: [journal]
  sample: 'sshd[1333]: pam_env(sshd:session): Unable to open env file: /etc/default/locale: No such file or directory'

- id: noise-cron-before-pmxcfs
  kind: noise
  pattern: 'CAN''T OPEN SYMLINK \(/etc/cron\.d/vzdump\)'
  appliesTo: [journal]
  sample: 'cron[196]: (*system*vzdump) CAN''T OPEN SYMLINK (/etc/cron.d/vzdump)'

- id: noise-no-cached-lists
  kind: noise
  pattern: 'error reading cached package status|unable to open file ''/var/lib/pve-manager/apl-info/'
  appliesTo: [task, journal]
  sample: 'pvedaemon[216]: error reading cached package status in ''/var/lib/pve-manager/pkgupdates'' - can''t open ''/var/lib/pve-manager/pkgupdates'' - No such file or directory'

- id: noise-sudo-command-line
  kind: noise
  pattern: 'sudo(\[\d+\])?: .* ; COMMAND='
  appliesTo: [journal]
  sample: 'sudo[3056]: admin : PWD=/home/admin ; USER=root ; COMMAND=/usr/bin/tar --ignore-failed-read -c /etc'
