description: A VM was killed at night and started again. In the morning it shuts itself down.
target: guest/131
symptom: stopped
at: Apr 09 08:30:00
expect: { cause: none }
nodes:
  - name: pve1
    journal: |
      Apr 08 23:12:41 pve1 systemd[1]: 131.scope: Failed with result 'oom-kill'.
      Apr 08 23:20:00 pve1 systemd[1]: Started 131.scope.
      Apr 09 08:29:30 pve1 systemd[1]: 131.scope: Deactivated successfully.
guests: [{ vmid: 131, name: mail, node: pve1, status: stopped }]
