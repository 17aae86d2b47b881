# Group: held-out
description: A VM's QEMU process aborts on an assertion. An OOM kill in a container, a full backup storage, a split lock trap in another VM and a startup order change are noise.
target: guest/318
symptom: stopped
at: Sep 17 10:44:05
expect: { cause: process-crash }
nodes:
  - name: larch
    cores: 16
    cpu_percent: 31
    io_wait_percent: 3
    memory_percent: 86
    root_percent: 47
    disks: [{ device: /dev/nvme0n1, health: PASSED }]
    thin_pools: [{ name: pve/data, data_percent: 81, metadata_percent: 6 }]
    journal: |
      Sep 17 10:26:13 larch kernel: x86/split lock detection: #AC: CPU 3/KVM/20871 took a split_lock trap at address: 0x7ef3d050
      Sep 17 10:39:52 larch kernel: node invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0
      Sep 17 10:39:52 larch kernel: memory: usage 1048576kB, limit 1048576kB, failcnt 9127
      Sep 17 10:39:52 larch kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=ns,mems_allowed=0,oom_memcg=/lxc/322,task_memcg=/lxc/322/ns/system.slice/wiki.service,task=node,pid=604318,uid=100998
      Sep 17 10:39:52 larch kernel: Memory cgroup out of memory: Killed process 604318 (node) total-vm:11873420kB, anon-rss:962304kB, file-rss:2176kB, shmem-rss:0kB, UID:100998 pgtables:4312kB oom_score_adj:0
      Sep 17 10:42:37 larch QEMU[18455]: kvm: ../accel/kvm/kvm-all.c:1836: kvm_irqchip_commit_routes: Assertion `ret == 0' failed.
      Sep 17 10:42:38 larch kernel: fwbr318i0: port 2(tap318i0) entered disabled state
      Sep 17 10:42:38 larch kernel: tap318i0 (unregistering): left allmulticast mode
      Sep 17 10:42:39 larch systemd[1]: 318.scope: Deactivated successfully.
      Sep 17 10:42:39 larch systemd[1]: 318.scope: Consumed 9h 12min 41.306s CPU time.
      Sep 17 10:42:40 larch qmeventd[611920]: Starting cleanup for 318
      Sep 17 10:42:40 larch kernel: vmbr0: port 4(fwpr318p0) entered disabled state
      Sep 17 10:42:41 larch qmeventd[611920]: Finished cleanup for 318
guests:
  - { vmid: 318, name: cad-desktop, node: larch, status: stopped, cores: 6, storages: [local-lvm] }
  - { vmid: 305, name: accounting, node: larch, cores: 4, storages: [local-lvm], cpu_percent: 46, disk_mbps: 4 }
  - { vmid: 322, name: wiki, node: larch, type: ct, storages: [local-lvm], cpu_percent: 27, disk_mbps: 6 }
storages:
  - { name: local-lvm, node: larch, type: lvmthin, pool: pve/data, used_percent: 81 }
  - { name: usb-archive, node: larch, type: dir, path: /mnt/usb-archive, used_percent: 99 }
tasks:
  - { type: qmstart, node: larch, vmid: 318, started: "Sep 14 08:03:11", ended: "Sep 14 08:03:16", status: OK }
changes:
  - { at: "Sep 17 10:31:26", target: guest/318, kind: config, user: tomas@pve, summary: Changed startup, diff: "-startup: order=3\n+startup: order=5" }
