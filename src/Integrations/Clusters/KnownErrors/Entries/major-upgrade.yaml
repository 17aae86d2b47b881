# The failures and warnings of pve8to9 and its predecessors.

- id: upgrade-monitor-privilege
  pattern: 'custom role.*VM\.Monitor'
  appliesTo: [major-upgrade]
  specificity: 80
  title: A role uses VM.Monitor
  cause: "Proxmox VE 9 drops the privilege VM.Monitor. Jarvis's own role JarvisAgent has it, so this failure is expected if Jarvis runs commands in VMs."
  nextStep: "The role does not harm the upgrade. Afterwards, grant the role JarvisGuestCommands as Settings → Clusters shows, and replace VM.Monitor in your other roles."
  sample: '1 custom role(s) use the to-be-dropped ''VM.Monitor'' privilege and need to be adapted after the upgrade'

- id: upgrade-packages-outdated
  pattern: 'proxmox-ve package is too old|updates for the following packages are available'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Node is not up to date
  cause: "The upgrade needs the last packages of the current version."
  nextStep: "Install the node's updates on the Updates page."
  sample: 'proxmox-ve package is too old, please upgrade to >= 8.4-0!'

- id: upgrade-packages-unknown
  pattern: 'proxmox-ve package not found|unable to retrieve (package version|list of package)|unable to determine installed'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Packages cannot be read
  cause: "The checker cannot read the node's packages, or the meta-package proxmox-ve is missing."
  nextStep: "Run `apt update` and `apt install proxmox-ve` on the node, and correct their errors."
  sample: 'proxmox-ve package not found!'

- id: upgrade-kernel
  pattern: 'unable to determine running kernel|an unsuitable .* is booted|unexpected running and installed kernel'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Unsuitable kernel
  cause: "The node does not run the kernel that the checker expects."
  nextStep: "Install the updates, remove a kernel pin with `proxmox-boot-tool kernel unpin`, and reboot the node."
  sample: 'a suitable kernel (proxmox-kernel-6.8) is installed, but an unsuitable (6.2.16-3-pve) is booted, missing reboot?!'

- id: upgrade-systemd-boot
  pattern: 'systemd-boot meta-package'
  appliesTo: [major-upgrade]
  specificity: 80
  title: systemd-boot meta-package
  cause: "This package would install its own boot loader during the upgrade, in conflict with Proxmox's."
  nextStep: "Unless you set up systemd-boot yourself, run `apt remove systemd-boot`."
  sample: 'systemd-boot meta-package installed. This will cause problems on upgrades of other boot-related packages.'

- id: upgrade-grub
  pattern: 'Removable bootloader found|grub-efi-amd64 meta-package'
  appliesTo: [major-upgrade]
  specificity: 80
  title: GRUB is not updated
  cause: "The upgrade would leave an old copy of GRUB, with which the node may not boot."
  nextStep: "Run the commands in the checker's message before the upgrade."
  sample: 'Removable bootloader found at ''/boot/efi/EFI/BOOT/BOOTX64.efi'', but GRUB packages not set up to update it!'

- id: upgrade-ceph-version
  pattern: 'Hyper-converged Ceph .* old for upgrade|local Ceph version too low'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Ceph is too old
  cause: "The next version of Proxmox VE does not have this Ceph release."
  nextStep: "Upgrade Ceph on all nodes first, as the guide in the checker's message describes."
  sample: 'Hyper-converged Ceph 17 Quincy is to old for upgrade!'

- id: upgrade-ceph-health
  pattern: 'Ceph health reported as|unable to determine (local )?Ceph|noout'' flag'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Ceph is not ready
  cause: "Ceph must be healthy, because each node reboots during the upgrade."
  nextStep: "Run `ceph health detail` and correct what it reports. Set the noout flag for the time of the upgrade."
  sample: 'Ceph health reported as ''HEALTH_ERR''.'

- id: upgrade-ceph-keyring
  pattern: 'externally managed RBD storages|''keyring'' option'
  appliesTo: [major-upgrade]
  specificity: 80
  title: External Ceph storage needs its keyring option
  cause: "The new version finds the key of an external Ceph cluster only through the storage's Ceph configuration file."
  nextStep: "Add the keyring option to that file under /etc/pve/priv/ceph, as the upgrade guide describes."
  sample: 'The Ceph configuration of the following externally managed RBD storages needs to be updated: rbd1'

- id: upgrade-glusterfs
  pattern: 'glusterfs'
  appliesTo: [major-upgrade]
  specificity: 80
  title: GlusterFS storage
  cause: "Proxmox VE 9 has no GlusterFS storage type."
  nextStep: "Move its disks to another storage and remove it, or mount the volume yourself as a directory storage."
  sample: 'found ''glusterfs'' storage ''gluster1'''

- id: upgrade-cgroup
  pattern: 'legacy hybrid cgroup hierarchy|does not support running in a unified cgroup'
  appliesTo: [major-upgrade]
  specificity: 80
  title: cgroup v1 is in use
  cause: "The new version has only cgroup v2, in which containers with systemd older than 232 do not start."
  nextStep: "Upgrade such containers or move them into VMs, and remove systemd.unified_cgroup_hierarchy=0 from the kernel command line."
  sample: 'Found at least one CT (105) which does not support running in a unified cgroup v2 layout'

- id: upgrade-free-space
  pattern: 'Not enough free space|Less than \d+ GB free'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Too little free space
  cause: "The upgrade needs at least 5 GB on the root file system."
  nextStep: "Remove old kernels on the Updates page, and delete old ISO images and backups from local."
  sample: 'Less than 5 GB free space on root file system, upgrade may fail.'

- id: upgrade-repositories
  pattern: 'mixed old and new package repository suites|spelling ''pve-?test'''
  appliesTo: [major-upgrade]
  specificity: 80
  title: Repositories of two releases
  cause: "The node's repositories name different Debian releases."
  nextStep: "Give all Debian and Proxmox repositories the same suite, in Proxmox under Updates → Repositories."
  sample: 'Found mixed old and new package repository suites, fix before upgrading! Mismatches:'

- id: upgrade-quorum
  pattern: 'lost quorum|nodes are offline|expected number of votes|total votes < expected'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Cluster is incomplete
  cause: "All nodes must be online, so that the cluster keeps its quorum while one reboots."
  nextStep: "Bring the missing nodes back, and check with `pvecm status`."
  sample: '1 nodes are offline!'

- id: upgrade-corosync
  pattern: 'corosync'
  appliesTo: [major-upgrade]
  specificity: 60
  title: Corosync configuration
  cause: "The Corosync configuration has an entry that the new version rejects, or that is unusual."
  nextStep: "Correct /etc/pve/corosync.conf as the message says, and increase its config_version."
  sample: 'pve2: no ringX_addr (0 <= X <= 7) link defined in corosync.conf.'

- id: upgrade-maxfiles
  pattern: 'maxfiles|VZDump configuration'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Old backup retention setting
  cause: "The new version no longer knows the option maxfiles."
  nextStep: "Replace it with prune-backups keep-last in the file or storage that the message names."
  sample: 'storage ''local'' - parameter ''maxfiles'' is deprecated with PVE 7.x and unsupported in PVE 9.x'

- id: upgrade-notifications
  pattern: 'legacy ''(filter|group|notification-policy|notification-target)''|notification configuration via the API|backup job configuration via the UI'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Old notification settings
  cause: "The new version cannot read these early notification settings."
  nextStep: "Edit and save the entry once in Proxmox, which removes them."
  sample: 'found legacy ''notification-policy'' option for job ''backup-1'''

- id: upgrade-storage-content
  pattern: 'does not support configured content type|reus\w+ directory for multiple content|storage content directories|enabled but not active'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Storage configuration
  cause: "A storage is inactive, or has a content setting that the new version rejects."
  nextStep: "Correct or disable the storage in Proxmox under Datacenter → Storage."
  sample: 'storage ''nas'' enabled but not active!'

- id: upgrade-lvm
  pattern: 'thin_check_options|''lvmconfig'' command'
  appliesTo: [major-upgrade]
  specificity: 80
  title: LVM configuration
  cause: "With this LVM configuration, a thin pool may fail to activate after the upgrade."
  nextStep: "Add --clear-needs-check-flag to thin_check_options in /etc/lvm/lvm.conf."
  sample: 'detected override for ''thin_check_options'' in ''global'' section without ''--clear-needs-check-flag'' option'

- id: upgrade-sdn
  pattern: '(IPAM|MAC) DB file'
  appliesTo: [major-upgrade]
  specificity: 80
  title: SDN database was not migrated
  cause: "The new version reads the SDN databases from another path."
  nextStep: "Install the node's updates, which moves them. Without SDN, delete the file."
  sample: 'Found IPAM DB file in ''/etc/pve/priv/ipam.db'' that has not been migrated!'

- id: upgrade-service
  pattern: 'systemd unit ''(?<unit>[\w.@-]+)'' is in state'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Service is not running
  cause: "{unit} is not running."
  nextStep: "Read `journalctl -u {unit}`, then start the service."
  sample: 'systemd unit ''pvestatd.service'' is in state ''failed'''

- id: upgrade-host-name
  pattern: 'Resolved node IP|Failed to resolve hostname'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Host name does not resolve to the node
  cause: "Proxmox's cluster file system does not start unless the node's name resolves to one of its addresses."
  nextStep: "Correct the node's line in /etc/hosts."
  sample: 'Resolved node IP ''192.0.2.9'' not configured or active for ''pve1'''

- id: upgrade-certificate
  pattern: 'public key size is less than'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Certificate with a weak key
  cause: "The new TLS library rejects this key, so the web UI would not start."
  nextStep: "Replace the certificate in Proxmox under System → Certificates."
  sample: '''pveproxy-ssl.pem'', certificate''s RSA public key size is less than 2048 bit'

- id: upgrade-ssh-cipher
  pattern: 'Unsupported SSH Cipher'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Unsupported SSH cipher
  cause: "The new OpenSSH rejects this cipher, which would break migrations."
  nextStep: "Remove it from the Ciphers line in /root/.ssh/config."
  sample: 'Unsupported SSH Cipher configured for root in /root/.ssh/config: blowfish'

- id: upgrade-running-guests
  pattern: 'running guest\(s\) detected'
  appliesTo: [major-upgrade]
  specificity: 80
  title: Guests are running
  cause: "The node reboots during the upgrade."
  nextStep: "Migrate or shut down its guests right before you upgrade."
  sample: '3 running guest(s) detected - consider migrating or stopping them.'

- id: upgrade-time
  pattern: 'time synchronisation daemon|systemd-timesyncd is not the best'
  appliesTo: [major-upgrade]
  specificity: 80
  title: No suitable time service
  cause: "A cluster and Ceph need synchronized clocks."
  nextStep: "Run `apt install chrony` on the node."
  sample: 'No (active) time synchronisation daemon (NTP) detected'

- id: upgrade-microcode
  pattern: 'CPU microcode package ''(?<package>[\w-]+)'''
  appliesTo: [major-upgrade]
  specificity: 80
  title: Microcode package is missing
  cause: "The CPU gets no security fixes. This does not prevent the upgrade."
  nextStep: "Enable the component non-free-firmware, and run `apt install {package}`."
  sample: 'The matching CPU microcode package ''intel-microcode'' could not be found!'
