# Ceph's health checks. Each line is a check's code, followed by one of its details or by its summary.

- id: ceph-health-host-down
  pattern: '^OSD_HOST_DOWN: host (?<host>[\w.-]+) '
  appliesTo: [storage]
  specificity: 88
  title: All OSDs of a node are down
  cause: "All Ceph OSDs on {host} are down."
  nextStep: "Bring {host} back. If it is online, check its Ceph network, then start its OSDs in Proxmox under Ceph → OSD."
  sample: 'OSD_HOST_DOWN: host pve2 (root=default) (2 osds) is down'

- id: ceph-health-osd-down
  pattern: '^OSD_DOWN: osd\.(?<osd>\d+) \(.*host=(?<host>[\w.-]+).*\) is down'
  appliesTo: [storage]
  specificity: 86
  title: Ceph OSD is down
  cause: "The Ceph OSD osd.{osd} on {host} is down."
  nextStep: "Read `journalctl -u ceph-osd@{osd}` on {host}, and start the OSD again. Replace its disk only if that log or SMART shows disk errors."
  sample: 'OSD_DOWN: osd.2 (root=default,host=pve3) is down'

- id: ceph-health-monitor-down
  pattern: '^MON_DOWN: mon\.(?<monitor>[\w.-]+) '
  appliesTo: [storage]
  specificity: 84
  title: Ceph monitor is down
  cause: "The Ceph monitor {monitor} is down. Ceph stops when half of its monitors are."
  nextStep: "Check that its node is online, read `journalctl -u ceph-mon@{monitor}` there, and start the monitor again."
  sample: 'MON_DOWN: mon.pve2 (rank 1) addr [v2:10.10.10.2:3300/0,v1:10.10.10.2:6789/0] is down (out of quorum)'

- id: ceph-health-damaged
  pattern: '^(PG_DAMAGED|OSD_SCRUB_ERRORS): '
  appliesTo: [storage]
  specificity: 82
  title: Ceph found damaged data
  cause: "A scrub of Ceph found copies of data that differ, often because of a failing disk."
  nextStep: "Find the placement group with `ceph health detail`, and check the disks of its OSDs. Then repair it with `ceph pg repair`."
  sample: 'OSD_SCRUB_ERRORS: 1 scrub errors'

- id: ceph-health-nearly-full
  pattern: '^(OSD_NEARFULL|OSD_BACKFILLFULL|POOL_NEARFULL): '
  appliesTo: [storage]
  specificity: 80
  title: Ceph is nearly full
  cause: "Ceph is nearly full. It blocks writes as soon as one OSD is full, by default at 95%."
  nextStep: "Delete unneeded data or add OSDs. `ceph osd df` shows the fullest OSD."
  sample: 'OSD_NEARFULL: osd.0 is near full'

- id: ceph-health-monitor-disk
  pattern: '^MON_DISK_(LOW|CRIT): mon\.(?<monitor>[\w.-]+) has'
  appliesTo: [storage]
  specificity: 75
  title: Ceph monitor is low on space
  cause: "The file system that holds the data of the Ceph monitor {monitor} is nearly full."
  nextStep: "Free up space on the root file system of the monitor's node."
  sample: 'MON_DISK_LOW: mon.pve1 has 12% avail'

- id: ceph-health-crash
  pattern: '^RECENT_CRASH: '
  appliesTo: [storage]
  specificity: 72
  title: A Ceph daemon has crashed
  cause: "A Ceph daemon crashed recently."
  nextStep: "Read the report with `ceph crash ls-new` and `ceph crash info`. `ceph crash archive-all` then ends the warning."
  sample: 'RECENT_CRASH: 1 daemons have recently crashed'

- id: ceph-health-flag
  pattern: '^OSDMAP_FLAGS: (?<flags>no[\w,-]+) flag'
  appliesTo: [storage]
  specificity: 40
  title: A Ceph flag is set
  cause: "Ceph has {flags} set, which is usual during maintenance."
  nextStep: "When the maintenance is over, clear {flags} with `ceph osd unset`, one flag at a time."
  sample: 'OSDMAP_FLAGS: noout flag(s) set'
