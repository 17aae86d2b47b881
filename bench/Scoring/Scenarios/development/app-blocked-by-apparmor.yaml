description: After an update of runc, AppArmor keeps Docker from starting containers in an LXC guest.
target: guest/114
symptom: service-down
at: Oct 21 19:30:40
expect: { cause: known-error, mentions: [AppArmor, proxy] }
nodes: [{ name: pve1 }]
guests: [{ vmid: 114, name: docker, node: pve1, type: ct }]
apps:
  - name: proxy
    problem: app-failed
    exit_code: 128
    error: "error during container init: open sysctl net.ipv4.ip_unprivileged_port_start file: reopen fd 8: permission denied"
