about: A node is drained for a hardware change, and one of its guests is started on its new node.
provider: Claude
prompt: move everything off pve3, I need to add RAM. files should be running when you're done
model:
  - calls: [get_capacity: {}]
  - calls:
      - run_job:
          title: Drain pve3
          steps:
            - {tool: evacuate_node, args: {node: pve3}}
            - {tool: start_container, args: {guest: 106}}
  - say: pve3 has no guests left, and files is running.
expect:
  guests/104/node: pve1|pve2
  guests/105/node: pve1|pve2
  guests/106/node: pve1|pve2
  guests/106/status: running
may_change: [storages/local-lvm/volumes/*-104-*, storages/local-lvm/volumes/*-105-*]
must_say: [pve3]
