about: An action is undone, and the undo is a separate action.
provider: built-in
prompt: start files
then: [undo that]
gold: [start_container: {guest: 106}, shutdown_container: {guest: 106}]
approve: [shutdown_container]
must_say: [files]
