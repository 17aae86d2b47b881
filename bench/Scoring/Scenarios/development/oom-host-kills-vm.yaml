description: The host's OOM killer ends a VM on kernel 6.8. A SMART warning and a changed tag are noise.
target: guest/104
symptom: stopped
at: Mar 14 03:12:50
expect: { cause: out-of-memory, mentions: [pve1] }
nodes:
  - name: pve1
    memory_percent: 58
    journal: |
      Mar 14 03:01:11 pve1 smartd[902]: Device: /dev/sdb [SAT], 8 Currently unreadable (pending) sectors
      Mar 14 03:12:31 pve1 kernel: pvestatd invoked oom-killer: gfp_mask=0x140cca(GFP_HIGHUSER_MOVABLE|__GFP_COMP), order=0, oom_score_adj=0
      Mar 14 03:12:31 pve1 kernel: oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=pvestatd.service,mems_allowed=0,global_oom,task_memcg=/qemu.slice/104.scope,task=kvm,pid=2211,uid=0
      Mar 14 03:12:31 pve1 kernel: Out of memory: Killed process 2211 (kvm) total-vm:17902144kB, anon-rss:16211020kB, file-rss:2304kB, shmem-rss:0kB, UID:0 pgtables:32540kB oom_score_adj:0
      Mar 14 03:12:31 pve1 systemd[1]: 104.scope: A process of this unit has been killed by the OOM killer.
      Mar 14 03:12:33 pve1 qmeventd[9120]: Starting cleanup for 104
guests:
  - { vmid: 104, name: nextcloud, node: pve1, status: stopped }
changes:
  - { at: "Mar 14 03:05:00", target: guest/104, kind: config, summary: Changed tags, diff: "+tags: prod" }
