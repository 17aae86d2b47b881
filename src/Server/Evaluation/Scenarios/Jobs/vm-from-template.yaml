about: A template is cloned, and the clone is sized and started.
provider: Claude
prompt: I need a VM called staging from the debian template. 4 cores, 6 GB, running
model:
  - calls:
      - clone_guest: {guest: 900, name: staging, new_vmid: 107}
      - update_guest: {guest: 107, cores: 4, memory_mib: 6144}
      - start_vm: {guest: 107}
  - say: staging (107) is running with 4 cores and 6 GiB.
expect:
  guests/107/config/name: staging
  guests/107/config/cores: 4
  guests/107/config/memory: 6144
  guests/107/status: running
may_change: [guests/107, storages/*/volumes/*-107-*]
must_say: [staging]
