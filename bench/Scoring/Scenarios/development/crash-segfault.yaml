description: QEMU crashes. A container's process was killed for memory a minute earlier.
target: guest/130
symptom: stopped
at: Oct 21 19:30:40
expect: { cause: process-crash, mentions: ["130"] }
nodes:
  - name: pve3
    journal: |
      Oct 21 19:29:10 pve3 kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=ns,mems_allowed=0,oom_memcg=/lxc/205,task_memcg=/lxc/205/ns/system.slice/app.service,task=node,pid=8801,uid=100000
      Oct 21 19:30:12 pve3 kernel: kvm[3302]: segfault at 0 ip 000061d2a1b0c3f4 sp 00007ffc2d1e8a10 error 4 in qemu-system-x86_64[61d2a1700000+625000] likely on CPU 3 (core 3, socket 0)
      Oct 21 19:30:12 pve3 kernel: fwbr130i0: port 2(tap130i0) entered disabled state
      Oct 21 19:30:13 pve3 systemd[1]: 130.scope: Deactivated successfully.
guests:
  - { vmid: 130, name: router, node: pve3, status: stopped }
