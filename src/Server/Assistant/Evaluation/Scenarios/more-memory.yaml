about: The memory of a guest is increased.
provider: Claude
prompt: please set the memory of spare to 4 GiB
model:
  - calls: [update_guest: {guest: 105, memory_mib: 4096}]
  - say: spare gets its 4 GiB when you approve it.
gold: [update_guest: {guest: 105, memory_mib: 4096}]
approve: [update_guest]
must_say: [spare]
