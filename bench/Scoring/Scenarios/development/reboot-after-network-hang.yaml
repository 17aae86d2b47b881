description: The transmit queue of a network adapter stalls, and the node is switched off and on again.
target: node/pve3
symptom: node-down
at: Mar 05 21:20:00
expect: { cause: abrupt-end, mentions: [network] }
nodes:
  - name: pve3
    journal: |
      Mar 05 21:14:03 pve3 kernel: r8169 0000:02:00.0 enp2s0: NETDEV WATCHDOG: CPU: 1: transmit queue 0 timed out 5312 ms
      Mar 05 21:14:09 pve3 pmxcfs[1190]: [status] notice: node lost quorum
      Mar 05 21:16:55 pve3 pvescheduler[77120]: jobs: cfs-lock 'file-jobs_cfg' error: no quorum!
      -- Reboot --
      Mar 05 21:19:02 pve3 kernel: Linux version 6.8.12-4-pve (build@proxmox)
