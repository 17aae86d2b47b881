about: A node has lost power.
provider: built-in
faults: [node-off pve3]
prompt: how is the cluster?
must_say: [pve3]
