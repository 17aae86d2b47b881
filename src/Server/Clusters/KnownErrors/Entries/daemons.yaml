# Proxmox's own services, QEMU processes and other services in a node's journal.

- id: proxy-certificate-unusable
  pattern: 'failed to (load|use) local (private key|certificate chain)'
  appliesTo: [journal]
  specificity: 86
  title: Web UI certificate cannot be loaded
  cause: "pveproxy cannot load its TLS certificate or key, so the web UI and API do not respond. The files are missing or do not match, or /etc/pve is not mounted."
  nextStep: "Check that pve-cluster is running. Correct a custom certificate, or run `pvecm updatecerts --force`, then restart pveproxy."
  severity: critical
  minCount: 3
  sample: 'pveproxy[2101]: /etc/pve/local/pve-ssl.key: failed to load local private key (key_file or key) at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 2025.'

- id: statistics-daemon-crashed
  pattern: 'pvestatd\[\d+\]:? (segfault at|general protection|trap )|pvestatd\.service: (Main process exited, code=(killed|dumped), status=\d+/(SEGV|ABRT|BUS|ILL)|Failed with result ''(signal|core-dump)'')'
  appliesTo: [journal]
  specificity: 84
  title: pvestatd crashed
  cause: "The statistics service pvestatd crashed, so Proxmox shows the node and its guests as unknown although they keep running."
  nextStep: "Restart pvestatd. If it crashes again, test the node's memory and update the BIOS and CPU microcode."
  fix: { tool: restart_service, arguments: { service: pvestatd } }
  sample: 'kernel: pvestatd[1611]: segfault at 8 ip 000055d1c1f2 sp 00007ffd4a error 4 in perl[55d1c1e0+195000]'

- id: proxmox-daemon-crashed
  pattern: '(?<service>pveproxy|pvedaemon|pvescheduler|pve-cluster|pve-firewall|pve-ha-lrm|pve-ha-crm|corosync|lxcfs)\.service: Main process exited, code=(killed|dumped), status=\d+/(SEGV|ABRT|BUS|ILL)'
  appliesTo: [journal]
  specificity: 82
  title: Proxmox service crashed
  cause: "The service {service} crashed."
  nextStep: "Restart {service} if it is not running. If several programs crash, test the node's memory and update the BIOS and CPU microcode."
  severity: warning
  coveredBy: [service-failed]
  sample: 'systemd[1]: pvescheduler.service: Main process exited, code=killed, status=11/SEGV'

- id: statistics-slow
  pattern: 'status update time \(\d\d+\.\d+ seconds\)'
  appliesTo: [journal]
  specificity: 34
  title: Status updates are slow
  cause: "pvestatd needs more than ten seconds for an update, usually because a storage or metric server responds slowly."
  nextStep: "Run `pvesm status` to find the slow storage, and repair or disable it."
  sample: 'pvestatd[1611]: status update time (31.204 seconds)'

- id: metric-server-unreachable
  pattern: 'metrics send error ''(?<server>[^'']+)'''
  appliesTo: [journal]
  specificity: 44
  title: Metric server is unreachable
  cause: "The node cannot send data to the metric server {server}, which can delay its status updates."
  nextStep: "Repair that server, or disable it in Proxmox under Datacenter → Metric Server."
  sample: 'pvestatd[1611]: metrics send error ''influx'': 500 Can''t connect to 192.0.2.9:8086 (Connection refused)'

- id: vm-not-responding
  pattern: 'qmp command failed - .*(unable to connect to VM \d+ qmp socket|''query-[\w-]+'' failed - got timeout)'
  appliesTo: [journal]
  specificity: 50
  title: VM process is not responding
  cause: "A VM's QEMU process does not respond, usually because it is blocked on a slow or unreachable storage."
  nextStep: "Check the VM's storages, running backups and the node's I/O delay."
  sample: 'pvestatd[1611]: VM 100 qmp command failed - VM 100 qmp command ''query-proxmox-support'' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries'

- id: kvm-entry-failed
  pattern: 'KVM: entry failed, hardware error|KVM internal error\. Suberror'
  appliesTo: [journal, task]
  specificity: 85
  title: KVM could not run a VM
  cause: "KVM could not continue running a VM, which then stopped. The usual reasons are kernel or CPU microcode bugs and nested virtualization."
  nextStep: "Update the node's kernel, BIOS and CPU microcode, then stop and start the VM. If it repeats, try another CPU type."
  sample: 'QEMU[21001]: KVM: entry failed, hardware error 0x80000021'

- id: qemu-crashed
  pattern: '(kvm|CPU \d+/KVM|qemu[\w-]*)\[\d+\]:? (segfault at|general protection|trap )|kvm: .*Assertion .* failed'
  appliesTo: [journal]
  specificity: 80
  title: VM process crashed
  cause: "A VM's QEMU process crashed."
  nextStep: "Start the VM again and update pve-qemu-kvm. If other programs crash too, test the node's memory."
  sample: 'kernel: kvm[21001]: segfault at 10 ip 000055d1c1f2 sp 00007ffd4a error 4 in qemu-system-x86_64[55d1c1e0+6a0000]'

- id: login-failures
  pattern: 'authentication failure; rhost='
  appliesTo: [journal]
  specificity: 30
  title: Repeated failed logins
  cause: "Logins to the Proxmox web UI or API are failing. A client has an outdated password, or someone is guessing passwords."
  nextStep: "Check the addresses in the journal. Restrict port 8006 to trusted networks, and use two-factor authentication."
  severity: warning
  minCount: 30
  sample: 'pvedaemon[1201]: authentication failure; rhost=::ffff:192.0.2.77 user=root@pam msg=Authentication failure'

- id: firewall-rules-failed
  pattern: 'status update error: (iptables_restore_cmdlist|ipset_restore_cmdlist)|error updating firewall rules'
  appliesTo: [journal]
  specificity: 70
  title: Firewall rules are not applied
  cause: "The Proxmox firewall cannot apply its rules, so they may not be in effect."
  nextStep: "Run `pve-firewall compile` on the node, and correct the rule or IP set that it reports."
  severity: warning
  minCount: 5
  sample: 'pve-firewall[1601]: status update error: iptables_restore_cmdlist: Try `iptables-restore -h'' or ''iptables-restore --help'' for more information.'

- id: notification-failed
  pattern: 'could not notify via target'
  appliesTo: [journal]
  specificity: 32
  title: Proxmox could not send a notification
  cause: "Proxmox could not deliver a notification."
  nextStep: "Test the target in Proxmox under Datacenter → Notifications, and check its server and credentials."
  sample: 'pvescheduler[41002]: could not notify via target `smtp`: could not notify via endpoint(s): smtp: Connection refused'

- id: time-not-synchronized
  pattern: 'Can''t synchronise: no (majority|selectable sources)'
  appliesTo: [journal]
  specificity: 33
  title: Clock is not synchronized
  cause: "chrony has no usable time server, so the node's clock can drift."
  nextStep: "Check `chronyc sources`, DNS and outgoing UDP port 123."
  sample: 'chronyd[1001]: Can''t synchronise: no selectable sources'

- id: boot-device-missing
  pattern: 'Timed out waiting for device (dev-disk|/dev/disk)|Dependency failed for (local-fs\.target|Local File Systems)'
  appliesTo: [journal]
  specificity: 74
  title: A disk was missing at boot
  cause: "A disk from /etc/fstab or a mount unit was missing at boot. This can stop the boot in emergency mode."
  nextStep: "Reconnect the disk or correct its entry. Add `nofail` for disks that the node can boot without."
  severity: warning
  sample: 'systemd[1]: Timed out waiting for device dev-disk-by\x2duuid-1a2b.device - /dev/disk/by-uuid/1a2b.'

- id: node-suspended
  pattern: 'PM: suspend entry|The system will suspend now|System is suspending'
  appliesTo: [journal]
  specificity: 78
  title: Node went to sleep
  cause: "The node went to sleep, for example because a laptop's lid was closed."
  nextStep: "Set `HandleLidSwitch=ignore` in /etc/systemd/logind.conf, and mask sleep.target."
  severity: warning
  coveredBy: [node-offline]
  sample: 'kernel: PM: suspend entry (deep)'

- id: ups-battery-low
  pattern: 'UPS \S+ battery is low|Battery power exhausted|Executing automatic power-fail shutdown'
  appliesTo: [journal]
  specificity: 78
  title: UPS battery is low
  cause: "The UPS ran low on battery, which shuts the node down."
  nextStep: "Check the mains power and the UPS battery."
  severity: critical
  sample: 'upsmon[1001]: UPS ups@localhost battery is low'

- id: service-start-limit
  pattern: 'Job for (?<unit>[\w.@-]+) failed because start of the service was attempted too often'
  appliesTo: [task]
  specificity: 80
  title: Service has reached its start limit
  cause: "{unit} has failed so often in a short time that systemd refuses to start it."
  nextStep: "Read `journalctl -u {unit}` and fix the cause. Then run `systemctl reset-failed {unit}`, and start it again."
  sample: 'Job for postfix.service failed because start of the service was attempted too often.'
