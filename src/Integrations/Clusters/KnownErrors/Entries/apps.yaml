- id: app-runc-apparmor-sysctl
  pattern: 'net\.ipv4\.ip_unprivileged_port_start.*permission denied'
  appliesTo: [app]
  specificity: 90
  title: AppArmor blocks Docker in a container
  cause: "The AppArmor profile of this LXC container blocks newer versions of runc, so no Docker container can start. It usually begins after an update of runc or containerd.io in the guest."
  nextStep: "Update the node to lxc-pve 6.0.5-2 or later, then shut down and start the guest. Do not turn off AppArmor or downgrade runc."
  sample: 'runc create failed: unable to start container process: error during container init: open sysctl net.ipv4.ip_unprivileged_port_start file: reopen fd 8: permission denied'
