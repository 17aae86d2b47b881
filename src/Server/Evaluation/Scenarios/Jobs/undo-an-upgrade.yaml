about: A snapshot is looked up, rolled back to, and the guest is started again.
provider: Claude
faults: [guest-crash 102]
earlier: [update_guest: {guest: 102, tags: [pg18]}]
prompt: the postgres upgrade on db went badly. go back to the snapshot from before the upgrade and make sure it's up again
model:
  - calls: [get_snapshots: {guest: 102}]
  - calls:
      - run_job:
          title: Roll db back
          steps:
            - {tool: rollback_snapshot, args: {guest: 102, name: before-upgrade}}
            - {tool: start_vm, args: {guest: 102}}
  - say: db is back at before-upgrade, and running.
expect:
  guests/102/config/tags: prod
  guests/102/status: running
must_say: [before-upgrade]
must_read: [before-upgrade]
