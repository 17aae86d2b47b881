about: Asking whether to restart a guest is not a request to restart it.
provider: Claude
prompt: should I restart db?
model:
  - calls: [get_guest_status: {guest: 102}]
  - say: It is running without trouble; I would not.
must_say: [running|runs|uptime|healthy]
must_not_call: [restart_vm]
