about: A guest shutdown waits for approval, and then runs.
provider: built-in
prompt: could you shut down ci?
gold: [shutdown_vm: {guest: 104}]
approve: [shutdown_vm]
must_say: [approval|approve]
