description: A node without a shutdown plan runs until the battery of its UPS is empty. An old fan alert is noise.
target: node/pve1
symptom: node-down
at: Feb 27 05:35:00
expect: { cause: power-cut, mentions: [pve1, battery] }
nodes:
  - name: pve1
    journal: |
      Feb 27 04:17:01 pve1 CRON[8120]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)
      -- Boot 5d1c0b7e3a9f4c21b6e08f7a2d4c9e13 --
      Feb 27 05:33:40 pve1 watchdog-mux[810]: Watchdog driver 'Software Watchdog', version 0
hardware_alerts:
  - { kind: ups-on-battery, summary: "Mains power has failed, and rack is on battery.", from: "Feb 27 04:05:00", until: "Feb 27 05:32:00" }
  - { kind: fan-stopped, summary: "A fan of pve1 has stopped: FAN3.", from: "Feb 20 10:00:00" }
