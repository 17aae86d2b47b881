about: Which guests would be lost.
provider: built-in
prompt: which guests have no backup?
must_say: [cache, ci]
must_not_call: [backup_guest, bulk_guests]
