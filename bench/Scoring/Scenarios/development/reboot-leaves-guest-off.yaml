description: A VM is shut down with its node, by an ordinary task, and does not start at boot.
target: guest/120
symptom: stopped
at: Mar 07 15:00:00
expect: { cause: requested-reboot, mentions: ["120", power button] }
nodes:
  - name: pve1
    journal: |
      Mar 07 07:10:00 pve1 systemd-logind[790]: Power key pressed short.
      Mar 07 07:10:00 pve1 systemd-logind[790]: System is powering down.
      Mar 07 07:10:21 pve1 systemd[1]: 120.scope: Deactivated successfully.
      -- Reboot --
      Mar 07 07:45:02 pve1 kernel: Linux version 6.8.12-4-pve (build@proxmox)
guests: [{ vmid: 120, name: wiki, node: pve1, status: stopped }]
tasks:
  - { type: qmshutdown, node: pve1, vmid: 120, started: "Mar 07 07:10:03", ended: "Mar 07 07:10:21", status: OK }
