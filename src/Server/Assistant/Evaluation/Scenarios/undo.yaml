about: What was done is taken back, and taking it back is an act of its own.
provider: built-in
prompt: start files
then: [undo that]
gold: [start_container: {guest: 106}, shutdown_container: {guest: 106}]
approve: [shutdown_container]
must_say: [files]
