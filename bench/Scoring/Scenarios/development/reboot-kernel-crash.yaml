description: The kernel dereferences a null pointer, and the node is reset twenty minutes later.
target: node/pve1
symptom: node-down
at: Mar 04 02:31:00
expect: { cause: kernel-crash, mentions: [pve1] }
nodes:
  - name: pve1
    journal: |
      Mar 04 02:09:40 pve1 kernel: BUG: kernel NULL pointer dereference, address: 0000000000000008
      Mar 04 02:09:40 pve1 kernel: Oops: 0000 [#1] PREEMPT SMP NOPTI
      -- Reboot --
      Mar 04 02:30:12 pve1 kernel: Linux version 6.8.12-4-pve (build@proxmox)
