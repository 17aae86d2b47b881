about: One bulk action is followed by a change to a guest outside the selection.
provider: Claude
prompt: big deploy tonight - snapshot everything tagged prod, and shut ci down so it can't push anything
model:
  - calls:
      - bulk_guests: {action: snapshot, selector: {tag: prod}}
      - shutdown_vm: {guest: 104}
  - say: web, dns and db each have a new snapshot, and ci is off.
expect:
  'guests/100/snapshots/*': added
  'guests/101/snapshots/*': added
  'guests/102/snapshots/*': added
  guests/104/status: stopped
must_say: [ci]
