description: A guest is slow. Its node is only warm, and a hot disk has cooled down hours ago.
target: guest/102
symptom: slow
at: Jul 08 15:20:00
expect: { cause: none }
nodes:
  - { name: pve1, cpu_percent: 55, io_wait_percent: 1 }
guests:
  - { vmid: 102, name: db, node: pve1 }
hardware_alerts:
  - { kind: temperature, summary: "The CPU temperature on pve1 is 77 °C.", from: "Jul 08 15:02:00" }
  - { kind: disk-temperature, critical: true, summary: "Disk nvme0 of pve1 is too hot.", from: "Jul 08 02:00:00", until: "Jul 08 02:40:00" }
