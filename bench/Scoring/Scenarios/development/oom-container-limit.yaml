description: A container reaches its memory limit on kernel 5.15. An unused NFS share is offline.
target: guest/210
symptom: stopped
at: Jun 02 14:20:30
expect: { cause: out-of-memory, mentions: ["210"] }
nodes:
  - name: pve2
    memory_percent: 35
    journal: |
      Jun 02 14:19:40 pve2 pvestatd[1310]: storage 'isos' is not online
      Jun 02 14:20:02 pve2 kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=ns,mems_allowed=0,oom_memcg=/lxc/210,task_memcg=/lxc/210/ns/init.scope,task=systemd,pid=4410,uid=100000
      Jun 02 14:20:02 pve2 kernel: Memory cgroup out of memory: Killed process 4410 (systemd) total-vm:168212kB, anon-rss:2920kB, file-rss:0kB, shmem-rss:0kB, UID:100000 pgtables:92kB oom_score_adj:0
      Jun 02 14:20:04 pve2 systemd[1]: pve-container@210.service: Succeeded.
guests:
  - { vmid: 210, name: paperless, node: pve2, type: ct, status: stopped, storages: [local-zfs] }
storages:
  - { name: local-zfs, node: pve2, type: zfspool, pool: rpool/data, used_percent: 40 }
  - { name: isos, type: nfs, server: 10.0.0.9, available: false }
