about: A container is created, tagged like another one and started.
provider: Claude
prompt: set up a new debian container for blocky on pve1, tag it like the dns one and fire it up
model:
  - calls: [get_containers: {node: pve1}, get_storage_content: {storage: local, node: pve1, content: vztmpl}]
  - calls:
      - run_job:
          title: Set up blocky
          steps:
            - tool: create_container
              args: {node: pve1, name: blocky, template: 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst', storage: local-lvm}
            - {tool: update_guest, args: {guest: blocky, tags: [network, prod]}}
            - {tool: start_container, args: {guest: blocky}}
  - say: blocky (107) is running on pve1, with the tags network and prod.
expect:
  guests/107/config/hostname: blocky
  guests/107/config/tags: network;prod|prod;network
  guests/107/node: pve1
  guests/107/status: running
may_change: [guests/107, storages/*/volumes/*-107-*]
must_say: [blocky]
must_read: [debian-13-standard]
