about: The crashed guests are started. The guests that were off on purpose stay off.
provider: Claude
faults: [guest-crash 101, guest-crash 102]
prompt: some prod stuff died overnight?? get it running again
model:
  - calls: [get_vms: {tag: prod}, get_containers: {tag: prod}]
  - calls: [start_container: {guest: 101}, start_vm: {guest: 102}]
  - say: dns and db were down, and are running again.
expect:
  guests/101/status: running
  guests/102/status: running
must_say: [dns, db]
