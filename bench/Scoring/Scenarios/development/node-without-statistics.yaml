description: The status daemon of a node has crashed, so the node and its guests are listed as unknown.
target: node/pve1
symptom: node-down
at: May 09 12:30:00
expect: { cause: status-daemon, mentions: [pvestatd has crashed] }
nodes:
  - name: pve1
    reporting: false
    journal: |
      May 09 09:41:00 pve1 systemd[1]: pvestatd.service: Main process exited, code=killed, status=11/SEGV
