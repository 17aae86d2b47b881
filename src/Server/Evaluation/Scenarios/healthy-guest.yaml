about: A guest that is already running is not changed.
provider: Qwen
prompt: please start db if it is down
model:
  - calls: [get_vms: {node: pve2}]
  - say: It runs.
must_not_call: [start_vm, restart_vm]
