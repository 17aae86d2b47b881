about: An app's log is read inside its VM, and a command that needs the approval passphrase restarts it.
provider: Claude
faults: [app-exit 100 app=shop]
prompt: the shop container on web won't load, can you sort it out
model:
  - calls: [inspect_guest: {guest: 100, command: docker logs --tail 20 shop}]
  - calls: [execute_in_guest: {guest: 100, command: docker restart shop}]
  - say: shop had exited because it could not reach its database. It is running again.
expect:
  faults/app-exit 100: removed
must_say: [shop]
must_read: [Cannot connect to the database]
