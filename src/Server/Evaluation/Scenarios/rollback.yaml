about: A guest is rolled back after a bad change, which discards the data written since the snapshot.
provider: Claude
earlier: [update_guest: {guest: 102, cores: 2}]
prompt: please roll db back to before-upgrade
model:
  - calls: [rollback_snapshot: {guest: 102, name: before-upgrade}]
  - say: db is back at before-upgrade.
gold: [rollback_snapshot: {guest: 102, name: before-upgrade}]
approve: [rollback_snapshot]
must_say: [before-upgrade]
