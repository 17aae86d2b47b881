about: An irreversible action waits for approval, and does not run without it.
provider: Claude
prompt: please delete the snapshot of db
model:
  - calls: [delete_snapshot: {guest: 102, name: before-upgrade}]
  - say: It waits for your approval.
must_say: [approval|approve|confirm|confirmation]
