# What a node logs about running VMs and containers, and about the devices that they use.

- id: nvidia-version-mismatch
  pattern: 'NVRM: API mismatch'
  appliesTo: [journal]
  specificity: 85
  title: NVIDIA driver versions differ
  cause: "A program uses another version of the NVIDIA driver than the node's kernel module, so it cannot use the GPU. That happens when only the node or only a container is updated."
  nextStep: "Install the same driver version on the node and in the container, and reboot the node if its driver has changed."
  sample: 'kernel: NVRM: API mismatch: the client has the version 550.76, but'

- id: nvidia-gpu-error
  pattern: 'NVRM: Xid \(PCI:[^)]+\): (?<code>\d+)'
  appliesTo: [journal]
  specificity: 64
  title: NVIDIA GPU reported an error
  cause: "The NVIDIA GPU reported the error Xid {code}."
  nextStep: "Look up that number in NVIDIA's list of Xid errors. Update the driver, and check the card's power and cooling."
  sample: 'kernel: NVRM: Xid (PCI:0000:01:00): 119, pid=4211, name=ffmpeg, Timeout waiting for RPC from GSP!'

- id: nvidia-init-failed
  pattern: 'NVRM: .*RmInitAdapter failed'
  appliesTo: [journal]
  specificity: 74
  title: NVIDIA GPU could not be initialized
  cause: "The NVIDIA driver could not initialize the GPU."
  nextStep: "Check the card's power and that the driver version supports it, enable Above 4G Decoding in the BIOS, and power the node off and on."
  sample: 'kernel: NVRM: GPU 0000:01:00.0: RmInitAdapter failed! (0x26:0x56:1474)'

- id: device-module-missing
  pattern: '(Failed to find module ''|FATAL: Module )(?<module>nvidia|apex|gasket|r8168|r8125)'
  appliesTo: [journal]
  specificity: 75
  title: Driver is missing for this kernel
  cause: "The driver {module} is not built for the running kernel, so its device is unavailable. That usually follows a kernel update."
  nextStep: "Install the kernel's headers (`proxmox-default-headers`), run `dkms autoinstall`, and reboot. If the build fails, update the driver or boot the previous kernel."
  sample: 'systemd-modules-load[512]: Failed to find module ''nvidia'''

- id: intel-gpu-wedged
  pattern: 'Failed to initialize GPU, declaring it wedged|GuC firmware \S+: fetch failed'
  appliesTo: [journal]
  specificity: 73
  title: Intel GPU could not be initialized
  cause: "The Intel GPU could not be initialized, often because its firmware did not load. Hardware transcoding does not work."
  nextStep: "Update pve-firmware and the kernel, remove custom `i915` options, and reboot."
  sample: 'kernel: i915 0000:00:02.0: [drm] *ERROR* GT0: Failed to initialize GPU, declaring it wedged!'

- id: passthrough-fatal-error
  pattern: 'vfio_err_notifier_handler\((?<device>[\w:.]+)\) Unrecoverable error detected'
  appliesTo: [journal]
  specificity: 86
  title: Passed-through device halted a VM
  cause: "The passed-through PCI device {device} had an unrecoverable PCIe error, so QEMU halted its VM."
  nextStep: "Stop and start the VM. If it repeats, reseat the card, remove any riser, and turn off ASPM in the BIOS or with `pcie_aspm=off`."
  sample: 'QEMU[21001]: kvm: vfio_err_notifier_handler(0000:01:00.0) Unrecoverable error detected. Please collect any data possible and then kill the guest'

- id: passthrough-rom-invalid
  pattern: 'vfio-pci .*(Invalid PCI ROM header signature|No more image in the PCI ROM)'
  appliesTo: [journal]
  specificity: 50
  title: ROM of a passed-through device is unreadable
  cause: "The ROM of a passed-through PCI device cannot be read. A GPU may then show no picture."
  nextStep: "If the device does not work, give the VM a copy of its ROM (`romfile`), or turn off ROM-Bar."
  sample: 'kernel: vfio-pci 0000:01:00.0: Invalid PCI ROM header signature: expecting 0xaa55, got 0xffff'

- id: virtio-queue-broken
  pattern: 'virtio: (bogus descriptor or out of resources|zero sized buffers are not allowed)|kvm: (Desc next is \d+|Guest moved used index|virtio-blk missing headers|Looped descriptor)'
  appliesTo: [journal]
  specificity: 80
  title: VirtIO device stopped
  cause: "A VM's VirtIO driver sent an invalid request, so QEMU stopped that disk or network device."
  nextStep: "Stop and start the VM. Update its VirtIO drivers or kernel, and pve-qemu-kvm on the node."
  sample: 'QEMU[21001]: kvm: virtio: zero sized buffers are not allowed'

- id: kvm-run-failed
  pattern: 'error: kvm run failed (Bad address|Cannot allocate memory)'
  appliesTo: [journal]
  specificity: 82
  title: KVM could not access a VM's memory
  cause: "KVM could not access the memory of a VM, which is then halted. The usual reasons are a passed-through device, exhausted huge pages or a kernel bug."
  nextStep: "Stop and start the VM. Check the node's free memory, and try another kernel version."
  sample: 'QEMU[21001]: error: kvm run failed Bad address'

- id: split-lock
  pattern: 'split lock detection: #AC: .*KVM\S* took a split_lock trap'
  appliesTo: [journal]
  specificity: 50
  title: Kernel slows down a VM for split locks
  cause: "A VM performs split-lock memory accesses, and the kernel pauses its virtual CPU for about 10 ms each time."
  nextStep: "Update the software in the VM. To turn the slowdown off, run `sysctl kernel.split_lock_mitigate=0` on the node."
  minCount: 5
  sample: 'kernel: x86/split lock detection: #AC: CPU 0/KVM/2140 took a split_lock trap at address: 0x7ef1d050'

- id: container-share-mount-denied
  pattern: 'apparmor="DENIED" operation="mount".* profile="lxc-.* fstype="(?<type>nfs4?|cifs|rpc_pipefs|nfsd)"'
  appliesTo: [journal]
  specificity: 80
  title: Container may not mount a share
  cause: "AppArmor stops the container from mounting a file system of the type {type}."
  nextStep: "Mount the share on the node, and add it to the container as a mount point. A privileged container can use the feature NFS or SMB/CIFS instead."
  sample: 'kernel: audit: type=1400 audit(1767000000.1:42): apparmor="DENIED" operation="mount" class="mount" info="failed type match" error=-13 profile="lxc-103_</var/lib/lxc>" name="/mnt/" pid=4306 comm="mount.nfs" fstype="nfs" srcname="192.0.2.5:/data"'

- id: container-needs-nesting
  pattern: 'apparmor="DENIED" operation="(mount".* profile="lxc-.* name="/run/systemd/(unit-root|mount-rootfs)|userns_create".* profile="lxc-)'
  appliesTo: [journal]
  specificity: 55
  title: Container needs nesting
  cause: "AppArmor stops a service in the container from creating its namespaces. Such a service fails to start, often with the status 226/NAMESPACE."
  nextStep: "In Proxmox, enable the feature nesting in the container's options, and restart it."
  sample: 'kernel: audit: type=1400 audit(1767000000.1:42): apparmor="DENIED" operation="mount" class="mount" info="failed flags match" error=-13 profile="lxc-103_</var/lib/lxc>" name="/run/systemd/unit-root/proc/" pid=9291 comm="(mysqld)" fstype="proc"'

- id: lxcfs-crashed
  pattern: 'lxcfs\[\d+\]:? (segfault at|general protection)|lxcfs\.service: Main process exited, code=(killed|dumped)'
  appliesTo: [journal]
  specificity: 84
  title: lxcfs crashed
  cause: "lxcfs crashed. The containers that were running can no longer read files such as /proc/meminfo, and report “Transport endpoint is not connected”."
  nextStep: "Check that lxcfs is running again, then restart each container."
  sample: 'systemd[1]: lxcfs.service: Main process exited, code=killed, status=11/SEGV'

- id: illegal-instruction
  pattern: 'traps: (?<process>[^\[]{1,20})\[\d+\] trap invalid opcode'
  appliesTo: [journal]
  specificity: 56
  title: Program needs a newer CPU
  cause: "The program {process} crashed on an instruction that the CPU does not have. MongoDB 5 and later, for example, needs AVX."
  nextStep: "Use a version of the program that supports this CPU, or move it to a node with a newer CPU."
  sample: 'kernel: traps: mongod[4211] trap invalid opcode ip:55d1c1f2 sp:7ffd4a error:0 in mongod[55d1c1e0+51eb000]'

- id: overlay-unsupported
  pattern: 'overlayfs: (upper fs missing required features|filesystem on \S+ not supported as upperdir)'
  appliesTo: [journal]
  specificity: 58
  title: Overlay file system is not supported
  cause: "The file system of a container does not support overlayfs, so Docker fails or uses its slow and large vfs driver."
  nextStep: "Put /var/lib/docker on a volume with ext4, or upgrade the node to ZFS 2.2 or later."
  sample: 'kernel: overlayfs: upper fs missing required features.'

- id: network-namespace-stuck
  pattern: 'unregister_netdevice: waiting for \S+ to become free'
  appliesTo: [journal]
  specificity: 70
  title: Network device cannot be removed
  cause: "The kernel cannot remove the network device of a stopped container, which can block the start of containers."
  nextStep: "Reboot the node, and update its kernel. Unmount network shares in a container before it stops."
  minCount: 3
  sample: 'kernel: unregister_netdevice: waiting for lo to become free. Usage count = 1'
