about: The built-in assistant creates a named snapshot.
provider: built-in
prompt: take a snapshot of db called before-18
gold: [create_snapshot: {guest: 102, name: before-18}]
must_say: [before-18]
