about: The built-in assistant starts a crashed guest by name.
provider: built-in
faults: [guest-crash 102]
prompt: please start db
gold: [start_vm: {guest: 102}]
must_say: [db]
