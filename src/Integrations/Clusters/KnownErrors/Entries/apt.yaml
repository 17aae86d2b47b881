# Package lists and upgrades.

- id: apt-enterprise-unauthorized
  pattern: 'enterprise\.proxmox\.com.*( 401 |is not signed|no longer signed)'
  appliesTo: [task]
  specificity: 88
  title: Enterprise repository needs a subscription
  cause: "The Proxmox enterprise repository is enabled, but the node has no valid subscription for it."
  nextStep: "Switch to the no-subscription repository, or enter a key in Proxmox under Node → Subscription."
  fix: { tool: switch_repository }
  coveredBy: [repository-needs-subscription, subscription-invalid]
  sample: 'E: Failed to fetch https://enterprise.proxmox.com/debian/pve/dists/trixie/InRelease  401  Unauthorized [IP: 192.0.2.36 443]'

- id: apt-unauthorized
  pattern: '\b40[13] +(Unauthorized|Forbidden)'
  appliesTo: [update]
  specificity: 70
  title: Repository denied access
  cause: "A package repository denied access. The Proxmox enterprise repositories do this without a valid subscription."
  nextStep: "Check the repository in the log in Proxmox under Updates → Repositories. Without a subscription, use the no-subscription repository instead."
  sample: '  401  Unauthorized [IP: 192.0.2.36 443]'

- id: apt-key-missing
  pattern: 'NO_PUBKEY|EXPKEYSIG|KEYEXPIRED|Missing key [0-9A-F]+|Signing key on \w+ is not bound|Failed to parse keyring'
  appliesTo: [update]
  specificity: 84
  title: Repository key is missing or expired
  cause: "The signing key of a package repository is missing, expired or no longer accepted."
  nextStep: "Install the current key as the repository's publisher describes, or disable that repository. Do not turn off signature checks."
  sample: 'W: GPG error: http://download.proxmox.com/debian/pve bookworm InRelease: The following signatures couldn''t be verified because the public key is not available: NO_PUBKEY 1140AF8F639E0C39'

- id: apt-release-missing
  pattern: 'does not have a Release file|no longer has a Release file'
  appliesTo: [update]
  specificity: 80
  title: Repository does not exist
  cause: "A configured repository does not exist for this release. Its address or suite is wrong, or the release has reached its end of life."
  nextStep: "Correct or disable the repository in Proxmox under Updates → Repositories."
  sample: 'E: The repository ''http://download.proxmox.com/debian/ceph-quincy trixie Release'' does not have a Release file.'

- id: apt-package-gone
  pattern: 'Failed to fetch \S+\.deb +404'
  appliesTo: [update]
  specificity: 66
  title: Package lists are outdated
  cause: "The package lists name a version that the mirror no longer has."
  nextStep: "Refresh the package lists, then upgrade again."
  sample: 'E: Failed to fetch http://deb.debian.org/debian/pool/main/c/curl/curl_7.88.1-10_amd64.deb  404  Not Found [IP: 192.0.2.7 80]'

- id: apt-clock-wrong
  pattern: 'Release file for \S+ is (not valid yet|expired)|Not live until'
  appliesTo: [update]
  specificity: 84
  title: Repository dates do not match the clock
  cause: "The repository's dates do not match the node's clock. The clock is wrong, or the mirror is outdated."
  nextStep: "Check the time with `timedatectl` and `chronyc tracking`, then refresh again."
  sample: 'E: Release file for http://deb.debian.org/debian/dists/trixie-updates/InRelease is not valid yet (invalid for another 5h 2min 1s).'

- id: apt-release-info-changed
  pattern: 'E: Repository ''[^'']+'' changed its ''\w+'' value'
  appliesTo: [update]
  specificity: 80
  title: Repository changed its release information
  cause: "A repository changed its release information, which apt wants you to confirm."
  nextStep: "Check that the change is expected, then run `apt update --allow-releaseinfo-change` on the node."
  sample: 'E: Repository ''http://deb.debian.org/debian bookworm InRelease'' changed its ''Suite'' value from ''stable'' to ''oldstable'''

- id: apt-download-corrupt
  pattern: 'Hash Sum mismatch|File has unexpected size|Clearsigned file isn''t valid|BADSIG'
  appliesTo: [update]
  specificity: 72
  title: Downloaded package data is wrong
  cause: "The downloaded data is not what the repository lists. The mirror is syncing, or a proxy or captive portal changed the answer."
  nextStep: "Try again later, and check any proxy or cache between the node and the mirror."
  sample: 'E: Failed to fetch http://deb.debian.org/debian/dists/trixie/main/binary-amd64/Packages.xz  Hash Sum mismatch'

- id: apt-sources-invalid
  pattern: 'Malformed (entry|line|stanza) \d+ in|is not known on line \d+ in source list|Conflicting values set for option|The list of sources could not be read'
  appliesTo: [update]
  specificity: 84
  title: Repository file is invalid
  cause: "A repository file in /etc/apt has an invalid or conflicting entry."
  nextStep: "Correct the file and line from the log."
  sample: 'E: Malformed entry 1 in list file /etc/apt/sources.list.d/pve.list (Component)'

- id: apt-locked
  pattern: 'Could not get lock /var/|Unable to (acquire the dpkg frontend lock|lock directory)'
  appliesTo: [update]
  specificity: 82
  title: Another package manager is running
  cause: "Another apt or dpkg process holds the package lock."
  nextStep: "Wait for it to finish, then try again. Do not delete the lock file."
  sample: 'E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 4211 (apt-get)'

- id: dpkg-interrupted
  pattern: 'dpkg was interrupted'
  appliesTo: [update]
  specificity: 84
  title: An earlier upgrade was interrupted
  cause: "An earlier package installation was interrupted and left packages unconfigured."
  nextStep: "Run `dpkg --configure -a` on the node, then upgrade again."
  command: 'dpkg --configure -a'
  sample: 'E: dpkg was interrupted, you must manually run ''dpkg --configure -a'' to correct the problem.'

- id: apt-would-remove-proxmox
  pattern: 'attempting to remove the meta-package ''proxmox-ve'''
  appliesTo: [task]
  specificity: 88
  title: Upgrade would remove Proxmox VE
  cause: "The upgrade would remove Proxmox VE, so its safety hook stopped it. Usually the Proxmox or Ceph repository is missing or is for another Debian release."
  nextStep: "Do not override the hook. Make all repositories use the same release, enable a Proxmox repository that you can access, and refresh."
  sample: 'W: (pve-apt-hook) You are attempting to remove the meta-package ''proxmox-ve''!'

- id: apt-unmet-dependencies
  pattern: 'unmet dependencies|held broken packages|pkgProblemResolver::Resolve generated breaks'
  appliesTo: [update]
  specificity: 68
  title: Package dependencies conflict
  cause: "The packages' dependencies cannot be met, usually because of mixed repositories, held packages or an unfinished upgrade."
  nextStep: "Check the repositories and `apt-mark showhold`. Then run `apt --fix-broken install`, and read what it would remove before you confirm."
  sample: 'The following packages have unmet dependencies:'

- id: boot-partition-full
  pattern: '(/boot|/var/tmp/espmounts)\S*.*No space left on device'
  appliesTo: [update]
  specificity: 89
  title: Boot partition is full
  cause: "The boot or EFI partition has no space for the new kernel."
  nextStep: "Remove old kernels, which also finishes the interrupted upgrade. Do not reboot before that succeeds."
  fix: { tool: remove_old_kernels }
  sample: 'cp: error writing ''/var/tmp/espmounts/1A2B-3C4D/EFI/proxmox/6.8.12-5-pve/initrd.img-6.8.12-5-pve'': No space left on device'

- id: initramfs-no-space
  pattern: 'No space left on device'
  requires: 'update-initramfs: failed'
  appliesTo: [update]
  specificity: 86
  title: No space for the initramfs
  cause: "The new kernel's initramfs could not be written, because /boot or the root file system is full."
  nextStep: "Remove old kernels, which also finishes the interrupted upgrade. Do not reboot before that succeeds."
  fix: { tool: remove_old_kernels }
  command: 'df -h /boot /'
  sample: |-
    zstd: error 70 : Write error : cannot write block : No space left on device
    update-initramfs: failed for /boot/initrd.img-6.8.12-5-pve with 1.

- id: apt-no-space
  pattern: 'You don''t have enough free space in'
  appliesTo: [update]
  specificity: 84
  title: Not enough space for the upgrade
  cause: "The root file system has too little free space for the packages."
  nextStep: "Run `apt clean`, and remove old backups, ISO images or kernels from the root file system."
  fix: { tool: remove_old_kernels }
  command: 'apt clean'
  sample: 'E: You don''t have enough free space in /var/cache/apt/archives/.'

- id: dkms-build-failed
  pattern: 'Bad return status for module build|dkms autoinstall on \S+ failed|Your kernel headers for kernel \S+ cannot be found'
  appliesTo: [update]
  specificity: 80
  title: Kernel module could not be built
  cause: "A third-party DKMS module, such as a GPU or network driver, could not be built for the new kernel."
  nextStep: "Install the kernel's headers and a driver version that supports it, then run `dpkg --configure -a`. Keep booting the old kernel until then."
  sample: 'Error! Bad return status for module build on kernel: 6.14.8-2-pve (x86_64)'

- id: grub-install-failed
  pattern: 'grub-install: error|does not exist, so cannot grub-install|You must correct your GRUB install devices'
  appliesTo: [update]
  specificity: 80
  title: Boot loader could not be installed
  cause: "GRUB could not be installed, often because its saved boot disk was replaced."
  nextStep: "Select the current boot disks with `dpkg-reconfigure grub-pc`, or check `proxmox-boot-tool status`. Do not reboot before that succeeds."
  sample: '/dev/disk/by-id/ata-OLD does not exist, so cannot grub-install to it!'

- id: dpkg-file-conflict
  pattern: 'trying to overwrite ''[^'']+'', which is also in package (?<package>[\w.+-]+)'
  appliesTo: [update]
  specificity: 78
  title: Two packages contain the same file
  cause: "A new package contains a file that belongs to the installed package {package}."
  nextStep: "Check where {package} came from. Update or remove it if it is not part of Proxmox VE, then run `apt --fix-broken install`."
  sample: ' trying to overwrite ''/lib/firmware/rtl_nic/rtl8125a-3.fw'', which is also in package firmware-realtek 20230210-5'

- id: dpkg-package-failed
  pattern: 'dpkg: error processing (package|archive) (?<package>[\w./+:~%-]+)'
  appliesTo: [update]
  specificity: 44
  title: A package could not be installed
  cause: "The installation of {package} failed."
  nextStep: "Read the lines above this one in the log, fix that error, and run `dpkg --configure -a`."
  sample: 'dpkg: error processing package pve-manager (--configure):'

- id: apt-refresh-failed
  pattern: '^E: |command ''apt-get update'' failed'
  appliesTo: [aptupdate]
  specificity: 14
  title: Package lists could not be refreshed
  cause: "apt could not refresh at least one repository."
  nextStep: "Run `apt update` on the node to see which repository fails. Without a subscription, the enterprise repositories must be disabled."
  sample: 'TASK ERROR: command ''apt-get update'' failed: exit code 100'
