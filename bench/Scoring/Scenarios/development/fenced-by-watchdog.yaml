description: A node loses its corosync link and its watchdog resets it. A kernel had been installed that morning.
target: node/pve2
symptom: node-down
at: Aug 08 14:05:00
expect: { cause: node-fenced, mentions: [pve2] }
nodes:
  - name: pve2
    journal: |
      Aug 08 14:01:02 pve2 corosync[1402]:   [KNET  ] host: host: 1 has no active links
      Aug 08 14:01:08 pve2 pmxcfs[1301]: [status] notice: node lost quorum
      Aug 08 14:01:15 pve2 pve-ha-lrm[1520]: lost lock 'ha_agent_pve2_lock - cfs lock update failed - Permission denied
      Aug 08 14:01:20 pve2 pve-ha-lrm[1520]: status change active => lost_agent_lock
      -- Reboot --
      Aug 08 14:04:10 pve2 kernel: Linux version 6.8.12-4-pve (build@proxmox)
changes:
  - { at: "Aug 08 09:00:00", target: node/pve2, kind: packages, summary: Upgraded 1 package, diff: "+proxmox-kernel-6.8 6.8.12-4" }
  - { at: "Aug 08 14:04:10", target: node/pve2, kind: reboot, summary: Rebooted }
