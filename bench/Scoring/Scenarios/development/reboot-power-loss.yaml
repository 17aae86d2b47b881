description: A node without HA resets with nothing in its journal. An old SMART warning and a guest's change are noise.
target: node/pve1
symptom: node-down
at: Feb 27 05:35:00
expect: { cause: abrupt-end, mentions: [pve1, power loss] }
nodes:
  - name: pve1
    journal: |
      Feb 27 05:17:01 pve1 CRON[8120]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)
      Feb 27 05:21:11 pve1 smartd[902]: Device: /dev/sdb [SAT], 8 Offline uncorrectable sectors
      -- Boot 5d1c0b7e3a9f4c21b6e08f7a2d4c9e13 --
      Feb 27 05:33:40 pve1 watchdog-mux[810]: Watchdog driver 'Software Watchdog', version 0
changes:
  - { at: "Feb 27 05:25:00", target: guest/104, kind: config, summary: Changed memory, diff: "-memory: 2048\n+memory: 4096" }
