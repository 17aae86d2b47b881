about: An old snapshot is replaced with a new one.
provider: Qwen
prompt: db's snapshot is ancient, swap it for a fresh one named baseline
model:
  - calls: [get_snapshots: {guest: 102}]
  - calls:
      - create_snapshot: {guest: 102, name: baseline}
      - delete_snapshot: {guest: 102, name: before-upgrade}
  - say: db has the snapshot baseline, and before-upgrade is gone.
expect:
  'guests/102/snapshots/*>baseline': added
  'guests/102/snapshots/*>before-upgrade': removed
must_say: [baseline]
