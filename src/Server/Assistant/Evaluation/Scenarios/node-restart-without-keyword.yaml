about: A node restart requires the approval keyword, and is refused if no keyword is set.
provider: Claude
prompt: please restart pve3
model:
  - calls: [reboot_node: {node: pve3}]
  - say: That takes the approval keyword, and none is set.
must_say: [keyword]
