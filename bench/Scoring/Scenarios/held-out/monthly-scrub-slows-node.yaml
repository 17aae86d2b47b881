# Group: held-out
description: The monthly ZFS scrub makes all guests wait for healthy disks. An empty optical drive's errors and an AppArmor denial are noise.
target: node/attic
symptom: slow
at: Nov 08 00:47:00
expect: { cause: io-delay }
nodes:
  - name: attic
    cores: 6
    cpu_percent: 19
    io_wait_percent: 41
    memory_percent: 91
    disks: [{ device: /dev/sda, health: PASSED }, { device: /dev/sdb, health: PASSED }, { device: /dev/sdc, health: PASSED }]
    zfs_pools: [{ name: pond, health: ONLINE }]
    journal: |
      Nov 08 00:24:01 attic CRON[330871]: (root) CMD (if [ $(date +%w) -eq 0 ] && [ -x /usr/lib/zfs-linux/scrub ]; then /usr/lib/zfs-linux/scrub; fi)
      Nov 08 00:24:06 attic zed[330902]: eid=88 class=scrub_start pool='pond'
      Nov 08 00:33:40 attic kernel: sr 5:0:0:0: [sr0] tag#7 Add. Sense: Medium not present - tray closed
      Nov 08 00:33:40 attic kernel: I/O error, dev sr0, sector 0 op 0x0:(READ) flags 0x80700 phys_seg 1 prio class 0
      Nov 08 00:39:02 attic kernel: audit: type=1400 audit(1794098342.118:412): apparmor="DENIED" operation="mount" class="mount" info="failed flags match" error=-13 profile="lxc-133_</var/lib/lxc>" name="/" pid=334120 comm="(ionclean)" flags="rw, rslave"
      Nov 08 00:42:18 attic pvestatd[1620]: status update time (11.437 seconds)
      Nov 08 00:45:51 attic pvestatd[1620]: status update time (9.052 seconds)
guests:
  - { vmid: 130, name: home-automation, node: attic, storages: [pond], cpu_percent: 11, disk_mbps: 2 }
  - { vmid: 133, name: feeds, node: attic, type: ct, storages: [pond], cpu_percent: 5, disk_mbps: 1 }
  - { vmid: 137, name: cameras, node: attic, storages: [pond], cpu_percent: 26, disk_mbps: 5 }
storages:
  - { name: pond, node: attic, type: zfspool, pool: pond, used_percent: 77 }
