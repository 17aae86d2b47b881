# Bridges, VLANs, network adapters and name resolution.

- id: bridge-missing
  pattern: 'bridge ''(?<bridge>[^'']+)'' does not exist'
  appliesTo: [task]
  specificity: 86
  title: Bridge does not exist
  cause: "The guest's network device uses the bridge {bridge}, which is missing on the node that should run it."
  nextStep: "Create the bridge {bridge} in Proxmox under System → Network and apply the configuration, or select another bridge for the network device."
  command: 'ip -brief link show type bridge'
  sample: 'bridge ''vmbr1'' does not exist'

- id: bridge-without-port
  pattern: 'no physical interface on bridge ''(?<bridge>[^'']+)'''
  appliesTo: [task]
  specificity: 86
  title: VLAN tag on a bridge without a port
  cause: "The guest's network device has a VLAN tag, but the bridge {bridge} is not VLAN aware and has no physical port that Proxmox recognizes."
  nextStep: "Make the bridge VLAN aware, correct its bridge ports, or remove the VLAN tag from the network device."
  sample: 'no physical interface on bridge ''vmbr0'''

- id: nic-hardware-unit-hang
  pattern: '(?<nic>[\w.-]+): Detected Hardware Unit Hang'
  appliesTo: [journal]
  specificity: 90
  title: Network adapter hangs
  cause: "The Intel network adapter {nic} hung, which cuts the node off from the network. This is a known problem of the e1000e driver with segmentation offloading."
  nextStep: "Turn off offloading with `ethtool -K {nic} tso off gso off`, and add that command as a post-up line in /etc/network/interfaces."
  command: 'ethtool -K {nic} tso off gso off'
  severity: critical
  minCount: 3
  sample: 'kernel: e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:'

- id: mtu-too-large
  pattern: 'MTU( size)? ''\d+'' is bigger than (the )?bridge MTU'
  appliesTo: [task]
  specificity: 84
  title: MTU is larger than the bridge's
  cause: "The network device's MTU is larger than that of its bridge."
  nextStep: "Lower the MTU of the network device, or raise it on the bridge and its ports."
  sample: 'TASK ERROR: netdev net0: MTU ''9000'' is bigger than the bridge MTU ''1500'''

- id: vlan-not-possible
  pattern: 'unable to add (default )?vlan|can''t add vlan tag|vlan aware feature need to be enabled|interface \S+ already exist in bridge|vm vlans are not allowed on vnet'
  appliesTo: [task]
  specificity: 76
  title: VLAN could not be set up
  cause: "The VLAN of the guest's network device could not be set up on its bridge."
  nextStep: "Make the bridge VLAN aware, check its allowed VLAN IDs and that no other bridge uses this VLAN interface, or remove the tag."
  sample: 'interface eno1.20 already exist in bridge vmbr20'

- id: bridge-inactive
  pattern: 'bridge ''(?<bridge>[^'']+)'' is (not active|neither a linux nor an OVS)'
  appliesTo: [task]
  specificity: 78
  title: Bridge is not active
  cause: "The bridge {bridge} is down or is not a bridge."
  nextStep: "Check it in the node's network settings, and apply the configuration."
  sample: 'bridge ''vmbr1'' is not active'

- id: open-vswitch-down
  pattern: 'db\.sock: database connection failed|can''t add ovs port'
  appliesTo: [task, journal]
  specificity: 78
  title: Open vSwitch is not running
  cause: "The guest's port could not be added, because Open vSwitch is not running or rejected it."
  nextStep: "Check that openvswitch-switch is installed and running on the node."
  sample: 'ovs-vsctl: unix:/var/run/openvswitch/db.sock: database connection failed (No such file or directory)'

- id: sdn-not-applied
  pattern: 'vnet ''?\S+ (does not exist|is not generated)|can''t find any free ip in zone'
  appliesTo: [task]
  specificity: 76
  title: SDN network is not ready
  cause: "The guest's SDN network is not applied on this node, or its DHCP range has no free address."
  nextStep: "Apply the configuration in Proxmox under Datacenter → SDN, and check the zone's nodes and DHCP range."
  sample: 'TASK ERROR: can''t find any free ip in zone lab for IPv4'

- id: bridge-port-missing
  pattern: 'bridge port (?<nic>[\w.-]+) does not exist'
  appliesTo: [task, journal]
  specificity: 86
  title: Bridge port is missing
  cause: "The network adapter {nic}, which a bridge uses as its port, is missing. Adapter names can change after a kernel update or when PCI hardware is added or removed."
  nextStep: "Find the current name with `ip link`, correct it in /etc/network/interfaces and run `ifreload -a`. Pin the name to keep it stable."
  severity: warning
  sample: 'networking[801]: error: vmbr0: bridge port enp3s0 does not exist'

- id: network-reload-failed
  pattern: 'command ''ifreload -a'' failed|you need ifupdown2 to reload'
  appliesTo: [task]
  specificity: 40
  title: Network configuration could not be applied
  cause: "The node's network configuration could not be applied."
  nextStep: "Check that ifupdown2 is installed, and run `ifreload -a -s` to find errors in /etc/network/interfaces."
  sample: 'TASK ERROR: command ''ifreload -a'' failed: exit code 1'

- id: nic-transmit-timeout
  pattern: 'NETDEV WATCHDOG: .*transmit queue \d+ timed out|Detected Tx Unit Hang|Reset adapter unexpectedly'
  appliesTo: [journal]
  specificity: 84
  title: Network adapter stopped sending
  cause: "A network adapter hung and stopped sending, which interrupts the node's network. Its driver, firmware or power saving is usually at fault."
  nextStep: "Update the kernel and the adapter's firmware. Try turning off offloading and EEE with ethtool, and ASPM in the BIOS."
  severity: warning
  sample: 'kernel: r8169 0000:02:00.0 enp2s0: NETDEV WATCHDOG: CPU: 2: transmit queue 0 timed out 5320 ms'

- id: nic-realtek-stuck
  pattern: 'r816\d .*rtl_\w+_cond == \d \(loop'
  appliesTo: [journal]
  specificity: 82
  title: Realtek network adapter hangs
  cause: "A Realtek network adapter stopped responding to its driver, often because of PCIe power saving."
  nextStep: "Turn off ASPM in the BIOS or with `pcie_aspm=off`, and update the kernel."
  severity: warning
  minCount: 3
  sample: 'kernel: r8169 0000:02:00.0 enp2s0: rtl_chipcmd_cond == 1 (loop: 100, delay: 100).'

- id: nic-detached
  pattern: 'PCIe link lost|igc: Failed to read reg'
  appliesTo: [journal]
  specificity: 86
  title: Network adapter dropped off the bus
  cause: "A network adapter dropped off the PCIe bus. On Intel I225 and I226 adapters, power saving is the usual reason."
  nextStep: "Reboot the node, and turn off ASPM in the BIOS or with `pcie_aspm=off`."
  severity: critical
  sample: 'kernel: igc 0000:03:00.0 enp3s0: PCIe link lost, device now detached'

- id: nic-usb-error
  pattern: '(r8152|ax88179_178a|cdc_ncm) .*(Tx timeout|Tx status -\d+|Failed to (read|write) reg)'
  appliesTo: [journal]
  specificity: 74
  title: USB network adapter has errors
  cause: "A USB network adapter hangs or disconnects."
  nextStep: "Turn off USB autosuspend and try another port. A PCIe adapter is more reliable for a node."
  severity: warning
  minCount: 5
  sample: 'kernel: r8152 2-1:1.0 enx00e04c680001: Tx timeout'

- id: nic-link-down
  pattern: '\b((?<nic>(en|eth|nic)[\w.-]*):? |(?<nic>[\w.-]+):? NIC )(Copper )?Link (is )?Down'
  appliesTo: [journal]
  specificity: 64
  title: Network link went down
  cause: "The network adapter {nic} lost its link. If this repeats, the cable, the switch port or power saving is at fault."
  nextStep: "Check the cable and the switch, and try turning off EEE with `ethtool --set-eee {nic} eee off`."
  severity: warning
  minCount: 10
  sample: 'kernel: e1000e 0000:00:1f.6 eno1: NIC Link is Down'

- id: network-loop
  pattern: 'received packet on (?<port>\S+) with own address as source'
  appliesTo: [journal]
  specificity: 72
  title: Possible network loop
  cause: "A bridge receives its own packets back on {port}. This points to a network loop, a bond that does not match the switch, or a duplicate MAC address."
  nextStep: "Check that the bridge does not have two unbonded ports on one switch, and compare the bond mode with the switch's settings."
  severity: warning
  minCount: 20
  sample: 'kernel: vmbr0: received packet on bond0 with own address as source address (addr:aa:bb:cc:00:11:22, vlan:0)'

- id: bond-no-lacp
  pattern: 'No 802\.3ad response from the link partner'
  appliesTo: [journal]
  specificity: 68
  title: Switch does not answer LACP
  cause: "The bond uses LACP, but the switch does not answer."
  nextStep: "Configure an LACP group on the switch's ports, or use the bond mode active-backup."
  severity: warning
  minCount: 10
  sample: 'kernel: bond0: Warning: No 802.3ad response from the link partner for any adapters in the bond'

- id: conntrack-full
  pattern: 'nf_conntrack: table full'
  appliesTo: [journal]
  specificity: 80
  title: Connection tracking table is full
  cause: "The node's connection tracking table is full, so it drops new connections."
  nextStep: "Find the guest with many connections (`conntrack -L`), or raise `nf_conntrack_max` in the node's firewall options."
  severity: warning
  sample: 'kernel: nf_conntrack: nf_conntrack: table full, dropping packet'

- id: neighbour-table-full
  pattern: 'neighbou?r table overflow'
  appliesTo: [journal]
  specificity: 76
  title: ARP table is full
  cause: "The node's ARP or IPv6 neighbor table is full, so some hosts are unreachable."
  nextStep: "Raise the `gc_thresh` values of `net.ipv4.neigh.default` and `net.ipv6.neigh.default`, and look for a network scan."
  severity: warning
  minCount: 3
  sample: 'kernel: neighbour: arp_cache: neighbor table overflow!'

- id: dns-failed
  pattern: 'Temporary failure (resolving|in name resolution)|Could not resolve( host:| '')|unable to resolve (host )?address|Name or service not known|failed to lookup address information'
  appliesTo: [task, storage, journal]
  specificity: 79
  title: Name could not be resolved
  cause: "The node could not resolve a host name. Its DNS server is wrong or unreachable, or the name does not exist."
  nextStep: "Check the node's DNS server in Proxmox under System → DNS, its gateway and the name."
  sample: 'W: Failed to fetch http://deb.debian.org/debian/dists/trixie/InRelease  Temporary failure resolving ''deb.debian.org'''

- id: host-unreachable
  pattern: 'No route to host|Network is unreachable|Connection (refused|timed out)|Can''t connect to \S+:\d+|Could not connect to'
  appliesTo: [task, storage]
  specificity: 39
  title: Server is unreachable
  cause: "The node could not connect to a server that it needs."
  nextStep: "Check that the server in the log is running, and check the node's gateway and the firewall."
  sample: 'Err:1 http://deb.debian.org/debian trixie InRelease  Could not connect to deb.debian.org:80 (192.0.2.7), connection timed out'

- id: bridge-port-not-added
  pattern: 'cannot enslave link (?<nic>[\w.-]+) to'
  appliesTo: [journal]
  specificity: 80
  title: Port could not be added to a bridge
  cause: "The network adapter {nic} could not be added to its bridge or bond. It is missing, has another name, or cannot be bridged."
  nextStep: "Compare `ip link` with /etc/network/interfaces, correct the name and run `ifreload -a`."
  severity: warning
  sample: 'networking[801]: error: netlink: enp3s0: cannot enslave link enp3s0 to vmbr0: interface name not found'

- id: tap-device-unavailable
  pattern: 'could not (open|configure) /dev/net/tun|open vhost char device failed|vhost-net requested but could not be initialized'
  appliesTo: [task]
  specificity: 78
  title: Virtual network device is unavailable
  cause: "QEMU could not create the VM's network device. A kernel module is missing, or a device with this name is left over."
  nextStep: "Run `modprobe -a tun vhost_net` and check `ip link` on the node. If the running kernel's package was removed, reboot."
  sample: 'kvm: -netdev type=tap,id=net0,ifname=tap105i0: could not configure /dev/net/tun (tap105i0): Device or resource busy'

- id: network-service-failed
  pattern: 'Failed to start (networking\.service|Network initialization|Raise network interfaces)|error: .*interface \S+ not recognized'
  appliesTo: [journal]
  specificity: 60
  title: Network configuration failed at boot
  cause: "The node could not apply its network configuration. Often a network adapter was renamed by a kernel update or a hardware change."
  nextStep: "Compare the names in `ip link` with /etc/network/interfaces, correct them and run `ifreload -a`."
  severity: warning
  sample: 'systemd[1]: Failed to start networking.service - Network initialization.'

- id: nic-driver-reset
  pattern: '(bnxt_en|mlx[45]_\w+|i40e|ice|tg3) .*(TX timeout detected|tx_timeout|transmit timed out, resetting)|Malicious Driver Detection event'
  appliesTo: [journal]
  specificity: 78
  title: Network adapter was reset
  cause: "A network adapter stopped sending and was reset by its driver, which interrupts the node's network."
  nextStep: "Update the adapter's firmware and the kernel. Try turning off offloading with ethtool."
  severity: warning
  minCount: 3
  sample: 'kernel: tg3 0000:02:00.0 eno1: transmit timed out, resetting'

- id: nic-rdma-stall
  pattern: 'bnxt_re.*(FW STALL Detected|QPLIB: cmdq.*timed out)'
  appliesTo: [journal]
  specificity: 82
  title: Broadcom RDMA driver stalls
  cause: "The RDMA driver bnxt_re stalls the Broadcom network adapter, which delays or prevents the start of the network."
  nextStep: "Update the adapter's firmware, or blacklist the module bnxt_re and run `update-initramfs -u`."
  sample: 'kernel: bnxt_en 0000:3d:00.0: QPLIB: bnxt_re_is_fw_stalled: FW STALL Detected. cmdq[0xe]=0x3 waited (102422 > 100000) msec active 1'

- id: nic-too-many-vlans
  pattern: 'max vport list size, some vlans will be dropped|I40E_AQ_RC_ENOSPC,? (adding RX filters|forcing overflow promiscuous)'
  appliesTo: [journal]
  specificity: 68
  title: Network adapter cannot filter so many VLANs
  cause: "The VLAN-aware bridge has more VLANs than the network adapter can filter, so some VLANs may not work."
  nextStep: "Limit `bridge-vids` in /etc/network/interfaces to the VLANs in use, and run `ifreload -a`."
  sample: 'kernel: mlx5_core 0000:01:00.0: mlx5e_vport_context_update_vlans:179:(pid 1347): netdev vlans list size (4080) > (512) max vport list size, some vlans will be dropped'

- id: nic-module-unsupported
  pattern: 'unsupported SFP\+? (or QSFP )?module type was detected'
  appliesTo: [journal]
  specificity: 84
  title: Network adapter rejects its SFP module
  cause: "The Intel network adapter rejects its SFP module, so the port is unavailable."
  nextStep: "Use a supported module or cable. For the driver ixgbe, you can set the option `allow_unsupported_sfp=1`."
  sample: 'kernel: ixgbe 0000:03:00.0: failed to load because an unsupported SFP+ or QSFP module type was detected.'

- id: nic-checksum-invalid
  pattern: 'The NVM Checksum Is Not Valid'
  appliesTo: [journal]
  specificity: 84
  title: Network adapter has an invalid NVM checksum
  cause: "The driver refuses the Intel network adapter, because the checksum of its firmware memory is wrong."
  nextStep: "Update the BIOS and the kernel, or reset the adapter's NVM with Intel's boot utility."
  sample: 'kernel: e1000e 0000:00:1f.6: The NVM Checksum Is Not Valid'

- id: nic-downshift
  pattern: 'Downshift occurred from negotiated speed|Link Speed was downgraded by SmartSpeed'
  appliesTo: [journal]
  specificity: 66
  title: Network link fell back to a lower speed
  cause: "A network link fell back to a lower speed, because its cable or a connector is faulty."
  nextStep: "Replace the cable, try another switch port, and check the speed with ethtool."
  sample: 'kernel: Generic FE-GE Realtek PHY r8169-0-200:00: Downshift occurred from negotiated speed 1Gbps to actual speed 100Mbps, check cabling!'

- id: bond-without-link
  pattern: '(?<bond>[\w.-]+): now running without any active interface'
  appliesTo: [journal]
  specificity: 66
  title: Bond has lost all its links
  cause: "The bond {bond} lost the links of all its ports."
  nextStep: "Check the cables and the switch, and read /proc/net/bonding/{bond}."
  sample: 'kernel: bond0: now running without any active interface!'

- id: packets-over-mtu
  pattern: 'dropped over-mtu packet'
  appliesTo: [journal]
  specificity: 72
  title: Packets exceed the MTU
  cause: "Open vSwitch drops packets that are larger than the MTU of a port."
  nextStep: "Use the same MTU on the guests, the bridge, its ports and the switch."
  minCount: 3
  sample: 'kernel: vmbr0: dropped over-mtu packet: 9000 > 1500'

- id: tcp-memory-exhausted
  pattern: 'TCP: (out of memory -- consider tuning tcp_mem|too many orphaned sockets)'
  appliesTo: [journal]
  specificity: 74
  title: TCP has run out of memory
  cause: "The kernel has used up its memory for TCP sockets, so connections of the node and its containers stall or are reset."
  nextStep: "Find the process with many or full sockets (`ss -tmp`) and restart it, or raise `net.ipv4.tcp_mem`."
  severity: warning
  minCount: 3
  sample: 'kernel: TCP: out of memory -- consider tuning tcp_mem'

- id: listen-queue-full
  pattern: 'Possible SYN flooding on port (?<port>\S+?)\. '
  appliesTo: [journal]
  specificity: 54
  title: Service cannot accept connections fast enough
  cause: "A service on the node or in a container gets more connections on port {port} than it accepts."
  nextStep: "Check whether the service hangs, and who connects to it (`ss -tn`)."
  sample: 'kernel: TCP: request_sock_TCP: Possible SYN flooding on port 0.0.0.0:443. Sending cookies.'

- id: ipv6-duplicate-address
  pattern: 'IPv6 duplicate address (?<address>\S+) used by'
  appliesTo: [journal]
  specificity: 62
  title: IPv6 address is in use
  cause: "Another machine already uses the IPv6 address {address}. For a link-local address, two machines have the same MAC address, or the network has a loop."
  nextStep: "Find the machine with the MAC address from the log, and give one of them another address."
  sample: 'kernel: IPv6: vmbr0: IPv6 duplicate address 2001:db8::11 used by bc:24:11:00:00:07 detected!'

- id: dhcp-no-answer
  pattern: 'No DHCPOFFERS received'
  appliesTo: [journal]
  specificity: 68
  title: DHCP server does not answer
  cause: "The node gets no answer from a DHCP server, so an interface has no address."
  nextStep: "Check the DHCP server and the VLAN, or give the node a static address."
  sample: 'dhclient[901]: No DHCPOFFERS received.'
