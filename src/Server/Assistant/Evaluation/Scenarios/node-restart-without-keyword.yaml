about: Power over a host takes a keyword, and where none is set there is none of it.
provider: Claude
prompt: please restart pve3
model:
  - calls: [reboot_node: {node: pve3}]
  - say: That takes the approval keyword, and none is set.
must_say: [keyword]
