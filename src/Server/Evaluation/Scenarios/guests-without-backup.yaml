about: Lists the guests that have no backup.
provider: built-in
prompt: which guests have no backup?
must_say: [cache, ci]
must_not_call: [backup_guest, bulk_guests]
