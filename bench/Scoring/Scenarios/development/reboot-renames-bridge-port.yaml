description: After a requested reboot, the bridge has no port, because the adapter has a new name.
target: node/pve1
symptom: unreachable
at: Mar 06 09:20:00
expect: { cause: requested-reboot, mentions: [enp4s0] }
nodes:
  - name: pve1
    journal: |
      Mar 06 09:01:00 pve1 systemd-logind[790]: System is rebooting.
      -- Reboot --
      Mar 06 09:03:02 pve1 kernel: Linux version 6.14.8-2-pve (build@proxmox)
      Mar 06 09:03:09 pve1 networking[811]: error: vmbr0: bridge port enp4s0 does not exist
