about: What a stuck task holds is found without a model.
provider: built-in
faults: [stale-lock 102]
prompt: is db locked?
must_say: [backup]
must_not_call: [unlock_guest]
