description: A backup job cannot activate its CIFS target. The storage's retention was changed the evening before.
target: node/pve1
symptom: backup-failed
at: Jan 20 02:01:00
expect: { cause: share-lost, mentions: [synology] }
nodes: [{ name: pve1 }]
storages:
  - { name: synology, type: cifs, server: 192.168.1.5 }
tasks:
  - type: vzdump
    node: pve1
    started: Jan 20 02:00:03
    ended: Jan 20 02:00:09
    status: "could not activate storage 'synology': storage 'synology' is not online"
    log: |
      TASK ERROR: could not activate storage 'synology': storage 'synology' is not online
changes:
  - { at: "Jan 19 21:00:00", target: storage/synology, kind: storage, summary: Changed retention, diff: "+prune-backups keep-last=3" }
