description: A VM is held back by a forgotten limit of its disk.
target: guest/102
symptom: slow
at: Mar 09 14:00:00
expect: { cause: resource-limit, mentions: [bandwidth] }
nodes: [{ name: pve1, io_wait_percent: 1 }]
guests: [{ vmid: 102, name: db, node: pve1, disk_mbps: 10, config: { scsi0: "local-lvm:vm-102-disk-0,mbps=10" } }]
