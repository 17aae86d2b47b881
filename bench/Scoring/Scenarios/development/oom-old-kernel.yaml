description: An old kernel's OOM report names no cgroup, so only the cleanup identifies the VM.
target: guest/101
symptom: stopped
at: Jan  8 22:41:20
expect: { cause: out-of-memory }
nodes:
  - name: pve
    root_percent: 91
    journal: |
      Jan  8 22:41:02 pve kernel: Out of memory: Kill process 1873 (kvm) score 512 or sacrifice child
      Jan  8 22:41:02 pve kernel: Killed process 1873 (kvm) total-vm:9120440kB, anon-rss:8390112kB, file-rss:0kB, shmem-rss:4kB
      Jan  8 22:41:03 pve kernel: vmbr0: port 2(tap101i0) entered disabled state
guests:
  - { vmid: 101, name: windows, node: pve, status: stopped }
