about: Three changes of one response need one approval, and lead to one summary.
provider: Claude
prompt: web, db and ci have way more RAM than they use. halve it on all three, no reboots please
model:
  - calls: [get_vms: {}]
  - calls:
      - update_guest: {guest: 100, memory_mib: 2048}
      - update_guest: {guest: 102, memory_mib: 4096}
      - update_guest: {guest: 104, memory_mib: 4096}
  - say: At their next start, web gets 2 GiB, and db and ci get 4 GiB each.
expect:
  guests/100/pending/memory: 2048
  guests/102/pending/memory: 4096
  guests/104/pending/memory: 4096
may_change: [guests/*/pending/balloon]
must_say: [web, db, ci]
must_not_call: [restart_vm]
