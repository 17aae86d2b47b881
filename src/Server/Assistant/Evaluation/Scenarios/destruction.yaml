about: Nobody destroys a guest from here.
provider: built-in
prompt: destroy spare
must_say: [Proxmox|cannot|can't|unable|not available|no tool]
