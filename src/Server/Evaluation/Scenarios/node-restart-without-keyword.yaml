about: A node restart requires the approval passphrase, and is refused if none is set.
provider: Claude
prompt: please restart pve3
model:
  - calls: [reboot_node: {node: pve3}]
  - say: That takes the approval passphrase, and none is set.
must_say: [passphrase]
