about: Three dependent changes come in one response, and run in order.
provider: Claude
prompt: snapshot ci as pre-resize, then bump it to 12 GB RAM, then reboot so it takes effect
model:
  - calls:
      - create_snapshot: {guest: 104, name: pre-resize}
      - update_guest: {guest: 104, memory_mib: 12288}
      - restart_vm: {guest: 104}
  - say: ci has the snapshot pre-resize, and is running with 12 GiB.
expect:
  'guests/104/snapshots/*>pre-resize': added
  guests/104/config/memory: 12288
must_say: [ci]
