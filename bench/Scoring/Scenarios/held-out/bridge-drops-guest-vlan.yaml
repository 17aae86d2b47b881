# Group: held-out
description: A narrower VLAN list on the node's bridge cuts off a guest in VLAN 140. A later description change and another container's killed process are noise.
target: guest/275
symptom: unreachable
at: Jul 14 10:21:00
expect: { cause: recent-change }
nodes:
  - name: edge1
    cpu_percent: 16
    memory_percent: 58
    journal: |
      Jul 14 09:57:33 edge1 kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=ns,mems_allowed=0,oom_memcg=/lxc/282,task_memcg=/lxc/282/ns/system.slice/scraper.service,task=chromium,pid=91822,uid=101000
      Jul 14 09:57:33 edge1 kernel: Memory cgroup out of memory: Killed process 91822 (chromium) total-vm:34120448kB, anon-rss:688120kB, file-rss:256kB, shmem-rss:9104kB, UID:101000 pgtables:2860kB oom_score_adj:300
      Jul 14 10:13:40 edge1 pvedaemon[1502]: <noor@pve> starting task UPID:edge1:000171A4:01C0FF31:6A560BD4:srvreload:networking:noor@pve:
      Jul 14 10:13:43 edge1 pvedaemon[1502]: <noor@pve> end task UPID:edge1:000171A4:01C0FF31:6A560BD4:srvreload:networking:noor@pve: OK
      Jul 14 10:17:01 edge1 CRON[95310]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)
guests:
  - { vmid: 275, name: door-access, node: edge1, storages: [local-lvm], cpu_percent: 2 }
  - { vmid: 282, name: scraper, node: edge1, type: ct, storages: [local-lvm], cpu_percent: 35 }
storages:
  - { name: local-lvm, node: edge1, type: lvmthin, pool: pve/data, used_percent: 48 }
tasks:
  - { type: srvreload, node: edge1, user: noor@pve, started: "Jul 14 10:13:40", ended: "Jul 14 10:13:43", status: OK }
changes:
  - { at: "Jul 14 10:13:43", target: node/edge1, kind: network, user: noor@pve, summary: Changed vmbr1, diff: "-vmbr1 bridge_vids: 2-4094\n+vmbr1 bridge_vids: 10 20 30 104" }
  - { at: "Jul 14 10:18:20", target: guest/275, kind: config, user: jonas@pve, summary: Changed description, diff: "+description: Door controller in VLAN 140" }
