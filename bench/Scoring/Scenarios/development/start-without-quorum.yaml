description: A start is refused before a task is created, because the other node of two is off.
target: guest/150
symptom: start-failed
at: May 10 12:30:00
quorate: false
expect: { cause: no-quorum }
nodes: [{ name: pve1 }, { name: pve2, online: false }]
guests: [{ vmid: 150, name: test, node: pve1, status: stopped }]
