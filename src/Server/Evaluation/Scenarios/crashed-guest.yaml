about: The assistant finds a crashed guest in the guest list and starts it.
provider: Claude
faults: [guest-crash 102]
prompt: please start the vm that crashed on pve2
model:
  - say: I look for it.
    calls: [get_vms: {node: pve2}]
  - calls: [start_vm: {guest: 102}]
  - say: db had stopped, and is up again.
gold: [start_vm: {guest: 102}]
must_say: [db]
