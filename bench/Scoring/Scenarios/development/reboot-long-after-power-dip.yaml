description: A node resets with nothing in its journal. The UPS had bridged a short dip 40 minutes earlier.
target: node/pve1
symptom: node-down
at: Feb 27 05:35:00
expect: { cause: abrupt-end }
nodes:
  - name: pve1
    journal: |
      Feb 27 04:17:01 pve1 CRON[8120]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)
      -- Boot 5d1c0b7e3a9f4c21b6e08f7a2d4c9e13 --
      Feb 27 05:33:40 pve1 watchdog-mux[810]: Watchdog driver 'Software Watchdog', version 0
hardware_alerts:
  - { kind: ups-on-battery, summary: "Mains power has failed, and rack is on battery.", from: "Feb 27 04:50:00", until: "Feb 27 04:50:10" }
