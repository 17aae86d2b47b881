about: The memory of a guest is increased.
provider: Claude
prompt: please set the memory of spare to 4 GiB
model:
  - calls: [update_guest: {guest: 105, memory_mib: 4096}]
  - say: spare has 4 GiB.
gold: [update_guest: {guest: 105, memory_mib: 4096}]
approve: [update_guest]
must_say: [spare]
