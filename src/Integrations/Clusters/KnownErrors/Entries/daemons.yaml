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
  pattern: '(?<service>pveproxy|pvedaemon|pvescheduler|pve-cluster|pve-firewall|pve-ha-lrm|pve-ha-crm|corosync)\.service: Main process exited, code=(killed|dumped), status=\d+/(SEGV|ABRT|BUS|ILL)'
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
  pattern: 'UPS \S+ battery is low|Battery power exhausted'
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

- id: proxy-log-folder-missing
  pattern: 'unable to open log file ''/var/log/pveproxy/access\.log'' - (No such file|Permission denied)'
  appliesTo: [journal]
  specificity: 85
  title: pveproxy cannot open its log
  cause: "pveproxy cannot open its access log, so the web UI and API do not respond. That usually follows a cleanup of /var/log."
  nextStep: "Create the folder with `install -d -o www-data -g www-data /var/log/pveproxy`, make www-data the owner of its files, and restart pveproxy."
  sample: 'pveproxy[2101]: unable to open log file ''/var/log/pveproxy/access.log'' - No such file or directory'

- id: proxy-port-in-use
  pattern: '(?<service>pveproxy|pvedaemon|spiceproxy).*unable to create socket - Address already in use'
  appliesTo: [journal]
  specificity: 85
  title: Port of a Proxmox service is in use
  cause: "{service} cannot start, because another process listens on its port."
  nextStep: "Find that process with `ss -tlnp`, stop it, and start {service}."
  sample: 'pveproxy[2101]: start failed - unable to create socket - Address already in use'

- id: proxy-certificate-rejected
  pattern: 'pveproxy.*(certificate verify failed|tls_process_server_certificate)'
  appliesTo: [journal]
  specificity: 66
  title: Node does not trust another node's certificate
  cause: "The node does not trust the certificate of another node, so requests for that node fail with error 596."
  nextStep: "Check both clocks. Then run `pvecm updatecerts --force` on the other node, and restart pveproxy on both."
  sample: 'pveproxy[2101]: error:0A000086:SSL routines::certificate verify failed'

- id: config-file-invalid
  pattern: 'file (?<file>/etc/pve/[\w.]+\.cfg) line (?<line>\d+)'
  appliesTo: [journal]
  specificity: 68
  title: Configuration file has an error
  cause: "Proxmox skips a part of {file}, because line {line} is invalid."
  nextStep: "Correct that line of {file}."
  sample: 'pvestatd[1611]: file /etc/pve/storage.cfg line 14 (section ''nas'') - unable to parse value of ''contnet'': unexpected property ''contnet'''

- id: firewall-rule-invalid
  pattern: '(?<file>/etc/pve/[\w/.-]+\.fw) \(line (?<line>\d+)\) - errors in rule parameters'
  appliesTo: [journal]
  specificity: 70
  title: Firewall rule is ignored
  cause: "The firewall ignores the rule in line {line} of {file}, because it is invalid. Often it names an alias or IP set that no longer exists."
  nextStep: "Run `pve-firewall compile` on the node, and correct the rule."
  sample: 'pve-firewall[1601]: /etc/pve/firewall/100.fw (line 7) - errors in rule parameters: IN ACCEPT -source +office -p tcp -dport 22'

- id: clock-jumped
  pattern: 'System clock (wrong by|was stepped by) -?\d{2,}|(Forward|Backward) time jump detected'
  appliesTo: [journal]
  specificity: 52
  title: Clock jumped
  cause: "The node's clock was wrong, or was changed by a large step. That can end sessions, and leave gaps in the graphs."
  nextStep: "Check `chronyc tracking`. If the clock is wrong after each boot, replace the mainboard's battery."
  sample: 'chronyd[1001]: System clock wrong by -3599.812345 seconds'

- id: statistics-cache-down
  pattern: 'Unable to connect to rrdcached|Failed to start (rrdcached\.service|LSB: start or stop rrdcached)'
  appliesTo: [journal]
  specificity: 64
  title: rrdcached is not running
  cause: "rrdcached is not running, so the graphs of the node and its guests stay empty."
  nextStep: "Read `journalctl -u rrdcached`. If its journal in /var/lib/rrdcached/journal is damaged, move it away. Then start rrdcached."
  sample: 'systemd[1]: Failed to start rrdcached.service - LSB: start or stop rrdcached.'

- id: root-file-system-read-only
  pattern: '[ ''"]/(var|tmp|etc/(?!pve))\S*.*Read-only file system'
  appliesTo: [journal]
  specificity: 65
  title: Root file system is read-only
  cause: "The node's root file system is read-only, usually because the kernel remounted it after a disk error."
  nextStep: "Read `dmesg` for disk errors, and check the system disk and your backups. Then reboot, so that the file system is checked."
  sample: 'pvescheduler[41002]: replication: unable to open file ''/var/lib/pve-manager/pve-replication-state.json.tmp.41002'' - Read-only file system'
