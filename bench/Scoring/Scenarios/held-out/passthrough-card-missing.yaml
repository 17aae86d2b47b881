# Group: held-out
description: A VM does not start because its passed-through PCI card is no longer detected. An earlier core count change, followed by a successful start, and high memory usage are noise.
target: guest/188
symptom: start-failed
at: Mar 26 18:05:30
expect: { cause: start-error }
nodes:
  - name: tower
    cores: 12
    memory_percent: 79
    root_percent: 86
    journal: |
      Mar 26 17:48:20 tower kernel: kvm: kvm [2210]: ignored rdmsr: 0x64e data 0x0
      Mar 26 17:55:09 tower pveproxy[1688]: worker 40211 finished
      Mar 26 18:04:57 tower pvedaemon[44190]: start VM 188: UPID:tower:0000AC9E:0031A2F0:69C57549:qmstart:188:root@pam:
      Mar 26 18:04:57 tower pvedaemon[44190]: no PCI device found for '0000:0b:00.0'
guests:
  - { vmid: 188, name: tv-tuner, node: tower, status: stopped, storages: [local-lvm], cores: 4 }
  - { vmid: 181, name: desktop, node: tower, storages: [local-lvm], cores: 6, cpu_percent: 62, disk_mbps: 19 }
storages:
  - { name: local-lvm, node: tower, type: lvmthin, pool: pve/data, used_percent: 70 }
tasks:
  - { type: qmstart, node: tower, vmid: 188, started: "Mar 24 20:16:02", ended: "Mar 24 20:16:07", status: OK }
  - { type: qmshutdown, node: tower, vmid: 188, started: "Mar 25 23:31:10", ended: "Mar 25 23:31:24", status: OK }
  - { type: qmstart, node: tower, vmid: 188, started: "Mar 26 18:04:57", ended: "Mar 26 18:04:57", status: "no PCI device found for '0000:0b:00.0'", log: "TASK ERROR: no PCI device found for '0000:0b:00.0'" }
changes:
  - { at: "Mar 24 20:15:31", target: guest/188, kind: config, summary: Changed cores, diff: "-cores: 2\n+cores: 4" }
