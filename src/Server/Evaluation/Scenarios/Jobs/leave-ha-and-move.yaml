about: A guest is taken out of HA and then migrated.
provider: Claude
prompt: web doesn't need HA anymore. drop it from there and park it on pve2
model:
  - calls:
      - remove_from_ha: {guest: 100}
      - migrate_guest: {guest: 100, target_node: pve2}
  - say: web is out of HA, and runs on pve2.
expect:
  ha/vm:100: null
  guests/100/node: pve2
must_say: [pve2]
