# Group: held-out
description: A node restarts with nothing in its journal to explain why. Watchdog and quorum messages of a normal boot, a short link flap and an old package upgrade are noise.
target: node/mini3
symptom: node-down
at: Sep 29 04:36:00
expect: { cause: abrupt-end }
nodes:
  - name: mini3
    cores: 4
    cpu_percent: 38
    io_wait_percent: 6
    disks: [{ device: /dev/nvme0n1, health: PASSED }]
    journal: |
      Sep 29 04:09:12 mini3 corosync[1041]:   [KNET  ] link: host: 1 link: 1 is down
      Sep 29 04:09:15 mini3 corosync[1041]:   [KNET  ] rx: host: 1 link: 1 is up
      Sep 29 04:17:01 mini3 CRON[280114]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)
      Sep 29 04:31:48 mini3 pmxcfs[955]: [dcdb] notice: data verification successful
      -- Boot 7c1e52b09a3d4f6e8b20d94a61f3c7e5 --
      Sep 29 04:34:20 mini3 kernel: NMI watchdog: Enabled. Permanently consumes one hw-PMU counter.
      Sep 29 04:34:21 mini3 systemd-journald[377]: File /var/log/journal/4be07d1c92a6483f9d5e10c7a38b62f4/system.journal corrupted or uncleanly shut down, renaming and replacing.
      Sep 29 04:34:23 mini3 watchdog-mux[640]: Watchdog driver 'Software Watchdog', version 0
      Sep 29 04:34:26 mini3 pmxcfs[948]: [quorum] crit: quorum_initialize failed: 2
      Sep 29 04:34:33 mini3 pmxcfs[948]: [status] notice: node has quorum
  - name: mini1
    journal: |
      Sep 29 04:33:31 mini1 corosync[1102]:   [KNET  ] host: host: 3 has no active links
      Sep 29 04:33:37 mini1 corosync[1102]:   [TOTEM ] A new membership (1.9a) was formed. Members left: 3
      Sep 29 04:34:31 mini1 corosync[1102]:   [TOTEM ] A new membership (1.9f) was formed. Members joined: 3
  - { name: mini2 }
guests:
  - { vmid: 703, name: dns-2, node: mini3, type: ct }
tasks:
  - { type: startall, node: mini3, started: "Sep 29 04:34:35", ended: "Sep 29 04:34:42", status: OK }
changes:
  - { at: "Sep 24 19:20:00", target: node/mini3, kind: packages, summary: Upgraded 1 package, diff: "+pve-i18n 3.4.5" }
