description: A VM was killed at night, and is found stopped in the morning.
target: guest/131
symptom: stopped
at: Apr 09 08:30:00
expect: { cause: out-of-memory, mentions: ["131"] }
nodes:
  - name: pve1
    journal: |
      Apr 08 23:12:40 pve1 kernel: oom-kill:constraint=CONSTRAINT_NONE,global_oom,task_memcg=/qemu.slice/131.scope,task=kvm,pid=4410,uid=0
      Apr 08 23:12:40 pve1 kernel: Out of memory: Killed process 4410 (kvm) total-vm:9100000kB, anon-rss:8000000kB
      Apr 08 23:12:41 pve1 systemd[1]: 131.scope: Failed with result 'oom-kill'.
guests: [{ vmid: 131, name: mail, node: pve1, status: stopped }]
