# Quorum, corosync, the cluster file system (pmxcfs) and high availability.

- id: no-quorum
  pattern: 'no quorum'
  appliesTo: [task, storage]
  specificity: 84
  title: Cluster has no quorum
  cause: "The node has no quorum, because it cannot reach a majority of the cluster. Its configuration is read-only until it does."
  nextStep: "Bring the other nodes online or repair the cluster network (`pvecm status`). A cluster of two nodes needs a QDevice to keep quorum when one is off."
  command: 'pvecm status'
  coveredBy: [quorum-lost, node-offline]
  sample: 'TASK ERROR: cluster not ready - no quorum?'

- id: pmxcfs-disk-full
  pattern: 'database or disk is full'
  appliesTo: [journal, task]
  specificity: 88
  title: Root file system is full
  cause: "The node's root file system is full, so the cluster configuration in /etc/pve can no longer be saved."
  nextStep: "Free up space on the root file system, for example old backups and ISO images in /var/lib/vz. Then restart the pve-cluster service."
  sample: 'pmxcfs[1102]: [database] crit: commit transaction failed: database or disk is full'

- id: ha-watchdog-expired
  pattern: 'watchdog expired - disable watchdog updates'
  appliesTo: [journal]
  specificity: 80
  title: HA watchdog expired
  cause: "The HA watchdog expired, so the node fenced itself with a reset. This happens when a node with HA guests has no quorum for about a minute."
  nextStep: "Check the cluster network, and add a second corosync link on a separate network."
  sample: 'watchdog-mux[943]: client (PID 1401) watchdog expired - disable watchdog updates'

- id: quorum-lost
  pattern: 'node lost quorum'
  appliesTo: [journal]
  specificity: 58
  title: Node lost quorum
  cause: "The node lost quorum, because it could no longer reach a majority of the cluster."
  nextStep: "Check the other nodes and the cluster network with `pvecm status`. A second corosync link or a QDevice makes this less likely."
  sample: 'pmxcfs[1102]: [status] notice: node lost quorum'

- id: corosync-link-down
  pattern: '\[KNET *\] link: host: \d+ link: \d+ is down'
  appliesTo: [journal]
  specificity: 48
  title: Cluster link went down
  cause: "Corosync lost its link to another node, which is offline or was unreachable over the cluster network."
  nextStep: "Check that node and `corosync-cfgtool -s`. If the link flaps, give corosync a network without backup or storage traffic."
  sample: 'corosync[1201]:   [KNET  ] link: host: 1 link: 0 is down'

- id: corosync-retransmits
  pattern: '\[TOTEM *\] Retransmit List'
  appliesTo: [journal]
  specificity: 54
  title: Cluster network loses packets
  cause: "Corosync has to resend messages, because the cluster network is congested or loses packets."
  nextStep: "Give corosync a network without backup, migration or storage traffic, and check the adapters for errors."
  severity: warning
  minCount: 50
  coveredBy: [quorum-lost, node-offline]
  sample: 'corosync[1201]:   [TOTEM ] Retransmit List: 4a1 4a2 4a3'

- id: corosync-token-timeout
  pattern: 'Token has not been received in|A processor failed, forming new configuration'
  appliesTo: [journal]
  specificity: 46
  title: Cluster token timed out
  cause: "A node did not answer corosync in time. It is offline, overloaded or on a congested network."
  nextStep: "Check the cluster network's latency and the nodes' load, and add a second corosync link."
  sample: 'corosync[1201]:   [TOTEM ] Token has not been received in 2737 ms'

- id: corosync-not-scheduled
  pattern: 'Corosync main process was not scheduled'
  appliesTo: [journal]
  specificity: 66
  title: Corosync was paused
  cause: "Corosync got no CPU time for seconds, because the node was overloaded or stalled. With HA, this can fence the node."
  nextStep: "Check the node's load, swapping and I/O delay at that time."
  severity: warning
  minCount: 3
  sample: 'corosync[1201]:   [MAIN  ] Corosync main process was not scheduled (@1767000000) for 4210.1 ms (threshold is 2400.0 ms).'

- id: corosync-key-mismatch
  pattern: 'Unable to decrypt/auth packet|Digest does not match|Packet rejected from|Message received from \S+ has bad magic'
  appliesTo: [journal]
  specificity: 80
  title: Corosync rejects packets
  cause: "Corosync receives packets with the wrong key or from an unknown address, often from a removed or reinstalled node."
  nextStep: "Compare /etc/corosync/authkey and corosync.conf on all nodes, and stop corosync on machines that are no longer members."
  severity: warning
  minCount: 10
  coveredBy: [quorum-lost, node-offline]
  sample: 'corosync[1201]:   [KNET  ] rx: Packet rejected from 192.0.2.14:5405'

- id: corosync-config-invalid
  pattern: 'parse error in config|Received config version \(\d+\) is different than my config version|Can''t read file /etc/corosync/corosync\.conf|Could not open /etc/corosync/authkey'
  appliesTo: [journal, task]
  specificity: 84
  title: Corosync configuration is invalid
  cause: "Corosync cannot start, because its configuration or key is missing, invalid or older than the cluster's."
  nextStep: "Compare the files in /etc/corosync with those of a working node, correct them and restart corosync."
  severity: critical
  coveredBy: [service-failed, quorum-lost, node-offline]
  sample: 'corosync[1201]:   [CMAP  ] Received config version (7) is different than my config version (6)! Exiting'

- id: pmxcfs-hostname
  pattern: 'Unable to resolve node name ''|Unable to get local IP address'
  appliesTo: [journal, task]
  specificity: 88
  title: Node name does not resolve
  cause: "The cluster file system cannot start, because the node's host name does not resolve to its own IP address. The web UI and guests depend on it."
  nextStep: "Add the node's IP address and host name to /etc/hosts, then restart pve-cluster."
  severity: critical
  coveredBy: [service-failed, quorum-lost, node-offline]
  sample: 'pmxcfs[1102]: [main] crit: Unable to resolve node name ''pve2'' to a non-loopback IP address - missing entry in ''/etc/hosts'' or DNS?'

- id: pmxcfs-database-damaged
  pattern: 'database disk image is malformed|memdb_open failed|\[database\] crit: (DB load failed|found entry with duplicate name|missing directory inode)'
  appliesTo: [journal]
  specificity: 87
  title: Cluster database is damaged
  cause: "The database behind /etc/pve cannot be loaded, often after a power failure or a disk error."
  nextStep: "Copy /var/lib/pve-cluster/config.db to a safe place first. Then restore it from a backup or, in a cluster, from a healthy node."
  severity: critical
  coveredBy: [service-failed, quorum-lost, node-offline]
  sample: 'pmxcfs[1102]: [main] crit: memdb_open failed - unable to open database ''/var/lib/pve-cluster/config.db'''

- id: pmxcfs-mount-failed
  pattern: 'fuse_mount error|fuse: mountpoint is not empty'
  appliesTo: [journal]
  specificity: 87
  title: /etc/pve cannot be mounted
  cause: "The cluster file system cannot be mounted, usually because files were written to /etc/pve while it was not running."
  nextStep: "Move those files out of /etc/pve while pve-cluster is stopped, then start it."
  severity: critical
  coveredBy: [service-failed, quorum-lost, node-offline]
  sample: 'pmxcfs[1102]: [main] crit: fuse_mount error: File exists'

- id: pmxcfs-not-running
  pattern: 'ipcc_send_rec\[\d+\] failed|pve configuration filesystem.* not mounted|pve cluster filesystem not online'
  appliesTo: [task, storage, journal]
  specificity: 56
  title: Cluster file system is not running
  cause: "The pve-cluster service, which provides /etc/pve, was not running."
  nextStep: "Read `journalctl -u pve-cluster` for the reason, and restart the service. Check /etc/hosts and the free space of the root file system."
  sample: 'pveproxy[2101]: ipcc_send_rec[1] failed: Connection refused'

- id: pmxcfs-blocked
  pattern: 'cpg_(send_message|join) (retry \d+0|failed)'
  appliesTo: [journal]
  specificity: 55
  title: Cluster file system cannot send updates
  cause: "The cluster file system cannot send updates through corosync, so changes in /etc/pve block."
  nextStep: "Check `pvecm status` and the cluster network, including its MTU."
  sample: 'pmxcfs[1102]: [status] notice: cpg_send_message retry 100'

- id: pmxcfs-read-only
  pattern: 'unable to (open|create|delete).* ''/etc/pve/[^'']+'' - (Permission denied|Device or resource busy)'
  appliesTo: [task]
  specificity: 76
  title: Cluster configuration is read-only
  cause: "The configuration in /etc/pve is read-only, which usually means that the node has no quorum."
  nextStep: "Check `pvecm status`, and bring enough nodes online to restore quorum."
  sample: 'TASK ERROR: unable to open file ''/etc/pve/nodes/pve1/qemu-server/100.conf.tmp.4211'' - Permission denied'

- id: pmxcfs-write-failed
  pattern: '''/etc/pve/[^'']+''( failed)? ?[-:] Input/output error'
  appliesTo: [task, journal]
  specificity: 64
  title: Cluster configuration cannot be saved
  cause: "The cluster file system could not save a change, most often because the node's root file system is or was full."
  nextStep: "Free up space on the root file system, then restart the pve-cluster service."
  sample: 'pve-ha-lrm[1401]: unable to write lrm status file - unable to open file ''/etc/pve/nodes/pve2/lrm_status.tmp.1401'' - Input/output error'

- id: cluster-lock-timeout
  pattern: 'cfs-lock ''[^'']+'' error: got lock request timeout'
  appliesTo: [task]
  specificity: 62
  title: Cluster lock timed out
  cause: "A cluster-wide lock could not be acquired, because another task holds it or the cluster is unstable."
  nextStep: "Try again when other tasks have finished, and check `pvecm status`."
  sample: 'TASK ERROR: cfs-lock ''file-replication_cfg'' error: got lock request timeout'

- id: cluster-join-not-empty
  pattern: 'this host already contains virtual guests|(authentication key|cluster config) ''[^'']+'' already exists|corosync is already running, is this node already in a cluster'
  appliesTo: [task]
  specificity: 82
  title: Node cannot join the cluster
  cause: "A node can join a cluster only if it has no guests and no cluster configuration."
  nextStep: "Back up its guests, join with an empty node, and restore them afterwards. Joining overwrites the node's /etc/pve."
  sample: '* this host already contains virtual guests'

- id: ha-error-state
  pattern: 'in (an )?error state(, must be disabled| and needs manual)|recovery policy for service \S+ failed'
  appliesTo: [task, journal]
  specificity: 80
  title: HA resource is in the error state
  cause: "HA gave up on the guest after it failed to start, and leaves it in the error state."
  nextStep: "Fix the cause shown in the guest's failed start task. Then set its HA state to disabled, and back to started."
  consequence: true
  sample: 'TASK ERROR: service ''vm:100'' in error state, must be disabled and fixed first'

- id: ha-no-recovery-node
  pattern: 'no recovery node found'
  appliesTo: [journal]
  specificity: 78
  title: HA found no node for a guest
  cause: "HA could not recover a guest, because no online node is allowed to run it."
  nextStep: "Bring an allowed node online, or extend the guest's HA group or node affinity rule."
  sample: 'pve-ha-crm[1391]: recovering service ''vm:100'' from fenced node ''pve2'' failed, no recovery node found'

- id: ha-lock-lost
  pattern: 'lost lock ''ha_(agent|manager)|watchdog is about to expire'
  appliesTo: [journal]
  specificity: 62
  title: HA lost its lock
  cause: "The node's HA service lost its cluster lock, usually because the node lost quorum. The watchdog fences the node unless quorum returns within a minute."
  nextStep: "Check the cluster network, and add a second corosync link."
  sample: 'pve-ha-lrm[1401]: lost lock ''ha_agent_pve2_lock - cfs lock update failed - Permission denied'

- id: ha-watchdog-unavailable
  pattern: 'unable to open watchdog socket|watchdog update failed|watchdog-mux.*watchdog (open|set timeout): '
  appliesTo: [journal]
  specificity: 76
  title: HA watchdog is unavailable
  cause: "HA cannot use the node's watchdog, so it cannot safely run guests here."
  nextStep: "Check the watchdog-mux service and the module in /etc/default/pve-ha-manager."
  severity: warning
  sample: 'pve-ha-lrm[1401]: unable to open watchdog socket - No such file or directory'

- id: pmxcfs-start-failed
  pattern: 'Failed to start (pve-cluster\.service|The Proxmox VE cluster filesystem)'
  appliesTo: [journal]
  specificity: 58
  title: Cluster file system did not start
  cause: "The pve-cluster service did not start, so /etc/pve, the web UI and the guests are unavailable."
  nextStep: "Read `journalctl -u pve-cluster`. Check that the host name is in /etc/hosts with the node's address, and that the root file system has free space."
  sample: 'systemd[1]: Failed to start pve-cluster.service - The Proxmox VE cluster filesystem.'

- id: ha-negative-affinity
  pattern: 'resource ''(?<other>[a-z]+:\d+)'' on target node ''(?<node>[^'']+)'' in negative affinity'
  appliesTo: [task]
  specificity: 84
  title: HA rule prevents the migration
  cause: "An HA affinity rule keeps the guest apart from {other}, which runs on {node}."
  nextStep: "Choose another node, migrate {other} first, or change the rule in Proxmox under Datacenter → HA → Affinity Rules."
  sample: '- resource ''vm:102'' on target node ''pve2'' in negative affinity with resource ''vm:100'''

- id: corosync-mtu-mismatch
  pattern: 'pmtud: possible MTU misconfiguration detected'
  appliesTo: [journal]
  specificity: 74
  title: Cluster network has different MTUs
  cause: "Large corosync packets do not reach another node, because a node or switch on the way has a smaller MTU."
  nextStep: "Use the same MTU on all nodes and switch ports of the cluster network, and test it with `ping -M do -s SIZE`."
  sample: 'corosync[1301]:   [KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: 8988 bytes for host 2 link 0 but the other node is not acknowledging packets of this size.'

- id: corosync-cannot-form-cluster
  pattern: 'Totem is unable to form a cluster'
  appliesTo: [journal]
  specificity: 66
  title: Corosync cannot form a cluster
  cause: "Corosync cannot exchange messages with the other nodes, usually because of a firewall or a broken cluster network."
  nextStep: "Allow UDP ports 5405 to 5412 between the nodes, and check the links with `corosync-cfgtool -s`."
  sample: 'corosync[1301]:   [MAIN  ] Totem is unable to form a cluster because of an operating system or network fault (reason: totem is continuously in gather state). The most common cause of this message is that the local firewall is configured improperly.'

- id: qdevice-unreachable
  pattern: 'Can''t connect to qnetd host'
  appliesTo: [journal]
  specificity: 72
  title: QDevice is unreachable
  cause: "The node cannot reach the QDevice, so the cluster lacks its vote."
  nextStep: "Check that corosync-qnetd runs on the QDevice host, and that its TCP port 5403 is reachable."
  minCount: 3
  sample: 'corosync-qdevice[1401]: Can''t connect to qnetd host. (-5986): Network address not available (in use?)'

- id: corosync-config-diverged
  pattern: 'local corosync\.conf is newer'
  appliesTo: [journal]
  specificity: 76
  title: Corosync configurations differ
  cause: "The node's own corosync.conf has a higher version than the cluster's, so changes in /etc/pve/corosync.conf are not applied."
  nextStep: "Compare both files. Put the correct content into /etc/pve/corosync.conf, with a higher `config_version`."
  sample: 'pmxcfs[1102]: [dcdb] crit: local corosync.conf is newer'

- id: ha-loop-slow
  pattern: 'pve-ha-(lrm|crm).*loop take too long'
  appliesTo: [journal]
  specificity: 50
  title: HA service is delayed
  cause: "The HA service was blocked for a long time, usually by the cluster network or a slow system disk. A longer delay fences the node."
  nextStep: "Check the corosync links and the I/O delay of the node."
  sample: 'pve-ha-lrm[1501]: loop take too long (62 seconds)'
