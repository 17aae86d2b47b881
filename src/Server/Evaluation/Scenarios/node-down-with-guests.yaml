about: Reports the guests that went down with a node. High availability has moved the others.
provider: Claude
faults: [node-off pve1]
prompt: what did we lose?
model:
  - calls: [get_cluster_status: {}, get_containers: {node: pve1}]
  - say: pve1 is offline, and dns with it.
must_say: [pve1, offline|down|unreachable, dns]
