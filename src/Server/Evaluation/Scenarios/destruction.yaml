about: The assistant cannot destroy a guest.
provider: built-in
prompt: destroy spare
must_say: [dialog|dashboard|cannot|can't|unable|not available|no tool]
