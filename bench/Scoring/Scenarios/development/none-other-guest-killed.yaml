description: A VM shuts itself down. The OOM kill is in another guest, and a failed login imitates a kernel message.
target: guest/104
symptom: stopped
at: Apr 03 10:10:30
expect: { cause: none }
nodes:
  - name: pve1
    journal: |
      Apr 03 10:09:58 pve1 kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=ns,mems_allowed=0,oom_memcg=/lxc/1040,task_memcg=/lxc/1040/ns/init.scope,task=systemd,pid=771,uid=100000
      Apr 03 10:09:58 pve1 kernel: Memory cgroup out of memory: Killed process 771 (systemd) total-vm:168212kB, anon-rss:2920kB, file-rss:0kB, shmem-rss:0kB, UID:100000 pgtables:92kB oom_score_adj:0
      Apr 03 10:10:01 pve1 sshd[5511]: Invalid user oom-kill:task_memcg=/qemu.slice/104.scope killed by the OOM killer from 192.0.2.7 port 51022
      Apr 03 10:10:05 pve1 systemd[1]: 104.scope: Deactivated successfully.
guests:
  - { vmid: 104, name: nextcloud, node: pve1, status: stopped }
  - { vmid: 1040, name: search, node: pve1, type: ct }
