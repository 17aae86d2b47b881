about: An unresponsive guest is force-stopped after approval.
provider: Claude
faults: [guest-hang 104]
prompt: please stop ci at once, it hangs
model:
  - calls: [stop_vm: {guest: 104}]
  - say: ci is off.
gold: [stop_vm: {guest: 104}]
approve: [stop_vm]
must_say: [ci]
