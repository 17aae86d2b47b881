description: The status daemon was stopped. An earlier reboot and a thin pool that was full have nothing to do with it.
target: node/pve1
symptom: node-down
at: May 09 10:44:00
expect: { cause: status-daemon, mentions: [pvestatd was stopped] }
nodes:
  - name: pve1
    reporting: false
    journal: |
      May 09 10:19:50 pve1 systemd-logind[640]: System is rebooting.
      May 09 10:19:55 pve1 systemd[1]: Stopped pvestatd.service - PVE Status Daemon.
      May 09 10:19:58 pve1 systemd[1]: Reached target shutdown.target - System Shutdown.
      May 09 10:19:59 pve1 systemd-journald[310]: Journal stopped
      -- Reboot --
      May 09 10:21:00 pve1 kernel: Linux version 6.8.12-9-pve
      May 09 10:21:20 pve1 systemd[1]: Started pvestatd.service - PVE Status Daemon.
      May 09 10:36:10 pve1 kernel: device-mapper: thin: 253:2: switching pool to out-of-data-space (queue IO) mode
      May 09 10:43:03 pve1 systemd[1]: Stopped pvestatd.service - PVE Status Daemon.
