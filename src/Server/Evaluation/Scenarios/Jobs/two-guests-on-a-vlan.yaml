about: A container and a VM are moved to a VLAN.
provider: Qwen
prompt: put cache and spare on vlan 30
model:
  - calls:
      - set_network_interface: {guest: 103, device: net0, vlan: 30}
      - set_network_interface: {guest: 105, device: net0, vlan: 30}
  - say: cache and spare are on VLAN 30.
expect:
  guests/103/config/net0: '*tag=30*'
  guests/105/config/net0: '*tag=30*'
must_say: ['30']
