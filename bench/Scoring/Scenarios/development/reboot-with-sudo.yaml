description: A user reboots a node with sudo. Another user's logout reaches a shutdown target too.
target: node/pve1
symptom: rebooted
at: Mar 03 18:04:00
expect: { cause: requested-reboot, mentions: [pve1, mara] }
nodes:
  - name: pve1
    journal: |
      Mar 03 17:40:02 pve1 systemd[48211]: Reached target shutdown.target - Shutdown.
      Mar 03 18:00:10 pve1 sudo[50112]:     mara : TTY=pts/0 ; PWD=/home/mara ; USER=root ; COMMAND=/usr/sbin/reboot
      Mar 03 18:00:10 pve1 systemd-logind[790]: System is rebooting.
      Mar 03 18:01:31 pve1 systemd-journald[402]: Journal stopped
      -- Reboot --
      Mar 03 18:03:02 pve1 kernel: Linux version 6.8.12-4-pve (build@proxmox)
