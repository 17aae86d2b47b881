# Group: held-out
description: A running container stops answering because the kernel repeatedly kills its Java service at the container's memory limit. Another VM's assertion, a link flap on an unused port, an unreachable NFS share and a notes change are noise.
target: guest/407
symptom: unreachable
at: Nov 12 19:18:30
expect: { cause: out-of-memory }
nodes:
  - name: rowan
    cores: 12
    cpu_percent: 38
    io_wait_percent: 11
    memory_percent: 43
    disks: [{ device: /dev/sda, health: PASSED }, { device: /dev/sdb, health: PASSED }]
    zfs_pools: [{ name: rpool, health: ONLINE }]
    journal: |
      Nov 12 18:57:21 rowan pvestatd[1388]: storage 'iso-share' is not online
      Nov 12 19:04:46 rowan kernel: igb 0000:05:00.1 eno4: igb: eno4 NIC Link is Down
      Nov 12 19:04:50 rowan kernel: igb 0000:05:00.1 eno4: igb: eno4 NIC Link is Up 1000 Mbps Full Duplex, Flow Control: RX
      Nov 12 19:12:08 rowan kernel: G1 Conc#0 invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0
      Nov 12 19:12:08 rowan kernel: memory: usage 3145728kB, limit 3145728kB, failcnt 271904
      Nov 12 19:12:08 rowan kernel: swap: usage 0kB, limit 0kB, failcnt 0
      Nov 12 19:12:08 rowan kernel: Memory cgroup stats for /lxc/407:
      Nov 12 19:12:08 rowan kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=keycloak.service,mems_allowed=0,oom_memcg=/lxc/407,task_memcg=/lxc/407/ns/system.slice/keycloak.service,task=java,pid=2291044,uid=100996
      Nov 12 19:12:08 rowan kernel: Memory cgroup out of memory: Killed process 2291044 (java) total-vm:8420516kB, anon-rss:3038720kB, file-rss:1920kB, shmem-rss:0kB, UID:100996 pgtables:6604kB oom_score_adj:0
      Nov 12 19:16:41 rowan kernel: java invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0
      Nov 12 19:16:41 rowan kernel: memory: usage 3145728kB, limit 3145728kB, failcnt 318552
      Nov 12 19:16:41 rowan kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=keycloak.service,mems_allowed=0,oom_memcg=/lxc/407,task_memcg=/lxc/407/ns/system.slice/keycloak.service,task=java,pid=2417730,uid=100996
      Nov 12 19:16:41 rowan kernel: Memory cgroup out of memory: Killed process 2417730 (java) total-vm:8391204kB, anon-rss:3044352kB, file-rss:1664kB, shmem-rss:0kB, UID:100996 pgtables:6572kB oom_score_adj:0
      Nov 12 19:17:33 rowan QEMU[2380116]: kvm: ../hw/usb/core.c:744: usb_ep_get: Assertion `pid == USB_TOKEN_IN || pid == USB_TOKEN_OUT' failed.
      Nov 12 19:17:34 rowan systemd[1]: 470.scope: Deactivated successfully.
      Nov 12 19:17:35 rowan qmeventd[2419902]: Starting cleanup for 470
      Nov 12 19:17:35 rowan qmeventd[2419902]: Finished cleanup for 470
      Nov 12 19:18:11 rowan pvestatd[1388]: storage 'iso-share' is not online
guests:
  - { vmid: 407, name: sso, node: rowan, type: ct, storages: [local-zfs], cpu_percent: 58, disk_mbps: 34 }
  - { vmid: 470, name: dongle-test, node: rowan, status: stopped, storages: [local-zfs] }
  - { vmid: 412, name: build-agent, node: rowan, cores: 4, storages: [local-zfs], cpu_percent: 64, disk_mbps: 22 }
storages:
  - { name: local-zfs, node: rowan, type: zfspool, pool: rpool/data, used_percent: 57 }
  - { name: iso-share, type: nfs, server: 192.0.2.45, path: /mnt/pve/iso-share, available: false }
tasks:
  - { type: vzdump, node: rowan, vmid: 407, started: "Nov 12 01:30:02", ended: "Nov 12 01:32:47", status: OK }
changes:
  - { at: "Nov 12 19:02:14", target: guest/407, kind: config, user: mara@pve, summary: Changed description, diff: "-description: Login\n+description: Staff login" }
