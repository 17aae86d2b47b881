description: A guest is slow because the CPU of its node throttles after a fan has stopped.
target: guest/102
symptom: slow
at: Jul 08 15:20:00
expect: { cause: overheating, mentions: [pve1, fan] }
nodes:
  - { name: pve1, cpu_percent: 55, io_wait_percent: 1 }
guests:
  - { vmid: 102, name: db, node: pve1 }
hardware_alerts:
  - { kind: cpu-temperature-limit, critical: true, summary: "The CPU of pve1 has reached its temperature limit.", from: "Jul 08 15:02:00" }
  - { kind: fan-stopped, summary: "A fan of pve1 has stopped: CPU_FAN.", from: "Jul 08 14:55:00" }
