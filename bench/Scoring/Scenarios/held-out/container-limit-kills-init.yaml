# Group: held-out
description: A container reaches its memory limit and the kernel kills its init process. A backup of another guest, a SMART temperature line and a tag change are noise.
target: guest/231
symptom: stopped
at: Feb 11 14:23:10
expect: { cause: out-of-memory }
nodes:
  - name: birch
    cpu_percent: 44
    io_wait_percent: 9
    memory_percent: 52
    disks: [{ device: /dev/sda, health: PASSED }]
    journal: |
      Feb 11 14:02:37 birch smartd[802]: Device: /dev/sda [SAT], SMART Usage Attribute: 190 Airflow_Temperature_Cel changed from 66 to 63
      Feb 11 14:15:04 birch pvescheduler[771204]: INFO: Starting Backup of VM 210 (qemu)
      Feb 11 14:21:48 birch kernel: gs invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0
      Feb 11 14:21:48 birch kernel: memory: usage 1572864kB, limit 1572864kB, failcnt 48113
      Feb 11 14:21:48 birch kernel: Memory cgroup stats for /lxc/231:
      Feb 11 14:21:48 birch kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=ns,mems_allowed=0,oom_memcg=/lxc/231,task_memcg=/lxc/231/ns/system.slice/paperless-task-queue.service,task=gs,pid=773018,uid=100000
      Feb 11 14:21:48 birch kernel: Memory cgroup out of memory: Killed process 773018 (gs) total-vm:612480kB, anon-rss:301212kB, file-rss:128kB, shmem-rss:0kB, UID:100000 pgtables:744kB oom_score_adj:0
      Feb 11 14:22:19 birch kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=ns,mems_allowed=0,oom_memcg=/lxc/231,task_memcg=/lxc/231/ns/init.scope,task=systemd,pid=4410,uid=100000
      Feb 11 14:22:19 birch kernel: Memory cgroup out of memory: Killed process 4410 (systemd) total-vm:168204kB, anon-rss:3456kB, file-rss:0kB, shmem-rss:0kB, UID:100000 pgtables:96kB oom_score_adj:0
      Feb 11 14:22:20 birch kernel: vmbr0: port 5(veth231i0) entered disabled state
      Feb 11 14:22:21 birch systemd[1]: pve-container@231.service: Deactivated successfully.
guests:
  - { vmid: 231, name: paperless, node: birch, type: ct, status: stopped, storages: [local-zfs] }
  - { vmid: 210, name: mail, node: birch, lock: backup, storages: [local-zfs], cpu_percent: 18, disk_mbps: 85 }
storages:
  - { name: local-zfs, node: birch, type: zfspool, pool: rpool/data, used_percent: 68 }
tasks:
  - { type: vzdump, node: birch, vmid: 210, started: "Feb 11 14:15:03" }
changes:
  - { at: "Feb 11 14:06:12", target: guest/231, kind: config, user: ines@pve, summary: Changed tags, diff: "-tags: docs\n+tags: docs;office" }
