description: A VM ignores a shutdown request. A console session ended with an error afterwards.
target: guest/142
symptom: stop-failed
at: May 04 12:30:00
expect: { cause: task-error, mentions: [Shutdown of win (142) failed] }
nodes: [{ name: pve1 }]
guests: [{ vmid: 142, name: win, node: pve1 }]
tasks:
  - { type: qmshutdown, node: pve1, vmid: 142, started: "May 04 12:20:00", ended: "May 04 12:21:00", status: "VM quit/powerdown failed - got timeout" }
  - { type: vncproxy, node: pve1, vmid: 142, started: "May 04 12:25:00", ended: "May 04 12:25:10", status: connection timed out }
