about: A disk moves to shared storage, and its VM to another node.
provider: Claude
prompt: spare's disk belongs on nfs, no need to keep the old copy. afterwards send the VM over to pve2
model:
  - calls:
      - run_job:
          title: Move spare to nfs and pve2
          steps:
            - {tool: move_disk, args: {guest: 105, disk: scsi0, storage: nfs, delete_source: true}}
            - {tool: migrate_guest, args: {guest: 105, target_node: pve2}}
  - say: spare is on pve2, with its disk on nfs.
expect:
  guests/105/config/scsi0: nfs:*
  guests/105/node: pve2
may_change: [storages/*/volumes/*-105-*]
must_say: [nfs, pve2]
