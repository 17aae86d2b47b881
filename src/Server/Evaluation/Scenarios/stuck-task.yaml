about: The built-in assistant reports the lock that a stuck task holds.
provider: built-in
faults: [stale-lock 102]
prompt: is db locked?
must_say: [backup]
must_not_call: [unlock_guest]
