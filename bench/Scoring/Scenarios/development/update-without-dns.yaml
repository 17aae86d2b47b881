description: A node cannot resolve the names of its repositories.
target: node/pve1
symptom: update-failed
at: May 05 12:30:00
expect: { cause: task-error, mentions: [update on pve1, resolve] }
nodes: [{ name: pve1 }]
tasks:
  - type: aptupdate
    node: pve1
    started: May 05 03:20:00
    ended: May 05 03:20:30
    status: "command 'apt-get update' failed: exit code 100"
    log: |
      Err:1 http://deb.debian.org/debian bookworm InRelease
        Temporary failure resolving 'deb.debian.org'
