about: A guest is moved to safety before its node is rebooted with the approval passphrase.
provider: Claude
prompt: pve3 is due for a reboot but ci can't go down. get it over to pve1 first
model:
  - calls:
      - run_job:
          title: Reboot pve3 without ci
          steps:
            - {tool: migrate_guest, args: {guest: 104, target_node: pve1}}
            - {tool: reboot_node, args: {node: pve3}}
  - say: ci runs on pve1, and pve3 is back after its reboot.
expect:
  guests/104/node: pve1
  'tasks/pve3 stopall *': added
may_change: [storages/local-lvm/volumes/*-104-*]
must_say: [pve3, ci]
