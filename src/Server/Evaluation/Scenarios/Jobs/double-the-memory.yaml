about: The new values depend on the current ones.
provider: Qwen
prompt: double the memory on cache, same for dns
model:
  - calls: [get_containers: {}]
  - calls:
      - update_guest: {guest: 103, memory_mib: 2048}
      - update_guest: {guest: 101, memory_mib: 1024}
  - say: cache has 2 GiB, and dns has 1 GiB.
expect:
  guests/103/config/memory: 2048
  guests/101/config/memory: 1024
must_say: [cache, dns]
