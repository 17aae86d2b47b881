# Starting a VM: virtualization, CPU, memory, firmware, disks and passthrough.

- id: kvm-unavailable
  pattern: 'KVM virtuali[sz]ation configured, but not available'
  appliesTo: [task]
  specificity: 86
  title: Hardware virtualization is unavailable
  cause: "Hardware virtualization (Intel VT-x or AMD-V) is turned off or unavailable on the node."
  nextStep: "Enable VT-x or SVM in the node's BIOS or UEFI settings. If the node is itself a VM, enable nested virtualization on its host."
  command: 'journalctl -k -b --grep kvm'
  sample: 'TASK ERROR: KVM virtualisation configured, but not available. Either disable in VM configuration or enable in BIOS.'

- id: too-many-vcpus
  pattern: 'MAX (?<count>\d+) vcpus allowed per VM'
  appliesTo: [task]
  specificity: 86
  title: VM has more cores than the node
  cause: "The VM has more virtual CPUs than the node, which has {count}."
  nextStep: "Reduce the VM's sockets and cores to at most {count} in total."
  sample: 'TASK ERROR: MAX 4 vcpus allowed per VM on this node'

- id: cpu-features-missing
  pattern: 'Host doesn''t support requested features'
  appliesTo: [task]
  specificity: 84
  title: CPU type is not supported by the node
  cause: "The VM's CPU type or flags need features that the node's CPU lacks."
  nextStep: "Select a CPU type that the node supports, such as x86-64-v2-AES, or kvm64 on old hardware, and remove extra CPU flags."
  sample: 'kvm: Host doesn''t support requested features'

- id: cpu-model-unknown
  pattern: 'Custom cputype ''[^'']+'' not found|unable to find CPU model|CPU model ''[^'']+'' does not exist'
  appliesTo: [task]
  specificity: 82
  title: CPU type is unknown
  cause: "The VM's CPU type is not known on this node."
  nextStep: "Select another CPU type, update the node, or define the custom model in /etc/pve/virtual-guest/cpu-models.conf."
  sample: 'kvm: unable to find CPU model ''EPYC-Genoa'''

- id: vm-memory-unavailable
  pattern: 'cannot set up guest memory|failed to allocate memory|unable to map backing store for guest RAM|Insufficient free host memory'
  appliesTo: [task]
  specificity: 84
  title: Not enough memory on the node
  cause: "The node does not have enough free memory for the VM."
  nextStep: "Give the VM less memory, stop other guests, or limit the ZFS cache (`zfs_arc_max`)."
  command: 'free -h; qm list'
  sample: 'kvm: cannot set up guest memory ''pc.ram'': Cannot allocate memory'

- id: out-of-memory
  pattern: 'Cannot allocate memory|out of memory'
  appliesTo: [task]
  specificity: 56
  title: Node is out of memory
  cause: "The node could not provide the memory that the task needs."
  nextStep: "Free up memory by stopping guests or giving them less, then try again."
  sample: 'TASK ERROR: fork failed: Cannot allocate memory'

- id: hugepages-unavailable
  pattern: 'hugepage allocation failed'
  appliesTo: [task]
  specificity: 85
  title: Not enough hugepages
  cause: "The node could not reserve the VM's hugepages, because too little contiguous memory is free."
  nextStep: "Reserve hugepages at boot on the kernel command line, give the VM less memory, or remove its `hugepages` option."
  sample: 'TASK ERROR: start failed: hugepage allocation failed at /usr/share/perl5/PVE/QemuServer/Memory.pm line 700.'

- id: hugepages-unsupported
  pattern: 'your system doesn''t support hugepages|not a multiple of (the requested hugepages|1024 MB)|hugepage mount error'
  appliesTo: [task]
  specificity: 84
  title: Hugepage size does not fit
  cause: "The node does not provide the VM's hugepage size, or the VM's memory is not a multiple of it."
  nextStep: "Correct the VM's `hugepages` option or memory size, or enable that page size on the kernel command line."
  sample: 'TASK ERROR: your system doesn''t support hugepages of 1024 MB'

- id: numa-required
  pattern: 'NUMA needs to be enabled'
  appliesTo: [task]
  specificity: 84
  title: NUMA is not enabled
  cause: "Memory hotplug and hugepages need NUMA, which is turned off for this VM."
  nextStep: "Enable NUMA in the VM's CPU settings, or turn off memory hotplug and hugepages."
  sample: 'TASK ERROR: NUMA needs to be enabled for memory hotplug'

- id: iommu-missing
  pattern: 'IOMMU not present|No IOMMU detected|no iommu_group found'
  appliesTo: [task]
  specificity: 86
  title: IOMMU is not enabled
  cause: "PCI passthrough needs the IOMMU (VT-d or AMD-Vi), which is not enabled on the node."
  nextStep: "Enable VT-d or IOMMU in the BIOS. For Intel CPUs with a kernel before 6.8, also add `intel_iommu=on` to the kernel command line. Then reboot the node."
  sample: 'TASK ERROR: cannot prepare PCI pass-through, IOMMU not present'

- id: pci-device-missing
  pattern: 'no PCI device found for ''(?<device>[^'']+)''|no pci device info for device ''(?<device>[^'']+)''|pci device ''(?<device>[^'']+)'' not found'
  appliesTo: [task]
  specificity: 85
  title: PCI device not found
  cause: "The passed-through PCI device {device} is missing on the node. PCI addresses can change when hardware is added or removed, or after a BIOS update."
  nextStep: "Find the device's current address with `lspci`, and select it again in the VM's hardware or in the resource mapping."
  sample: 'TASK ERROR: no PCI device found for ''0000:01:00.0'''

- id: pci-device-in-use
  pattern: 'PCI device ''(?<device>[^'']+)'' (already in use|is currently reserved)'
  appliesTo: [task]
  specificity: 86
  title: PCI device is used by another VM
  cause: "The PCI device {device} is already passed through to another VM. Only one running VM can use it."
  nextStep: "Shut down the other VM, or remove the device from one of the two."
  sample: 'TASK ERROR: PCI device ''0000:01:00.0'' already in use by VMID ''101'''

- id: pci-group-not-viable
  pattern: 'group \d+ is not viable'
  appliesTo: [task]
  specificity: 86
  title: IOMMU group is shared
  cause: "The passed-through PCI device shares its IOMMU group with devices that the node still uses."
  nextStep: "Move the card to a slot with its own IOMMU group, enable ACS in the BIOS, or pass through the whole group if the node does not need those devices."
  sample: 'kvm: -device vfio-pci,host=0000:01:00.0: vfio 0000:01:00.0: group 14 is not viable'

- id: pci-group-busy
  pattern: '(open|opening) ''?/dev/vfio/\d+''?: Device or resource busy|can''t unbind/bind PCI group|Cannot bind \S+ to vfio'
  appliesTo: [task]
  specificity: 84
  title: PCI device is busy
  cause: "The passed-through PCI device, or another in its IOMMU group, is in use by another VM or by a driver of the node."
  nextStep: "Shut down the VM that uses the group, or bind the device to vfio-pci at boot. `lspci -k` shows its driver."
  sample: 'kvm: -device vfio-pci,host=0000:01:00.0: vfio 0000:01:00.0: failed to open /dev/vfio/14: Device or resource busy'

- id: pci-passthrough-failed
  pattern: '-device vfio-pci|vfio: error|vfio \S+: (failed|error)'
  appliesTo: [task]
  specificity: 48
  title: PCI passthrough failed
  cause: "QEMU could not attach a passed-through PCI device."
  nextStep: "Check that the device exists, that IOMMU is enabled and that nothing else uses the device. The node's kernel log has the details."
  sample: 'kvm: -device vfio-pci,host=0000:01:00.0: vfio 0000:01:00.0: failed to setup container for group 14: Failed to set iommu for container: Operation not permitted'

- id: iso-missing
  pattern: 'volume ''(?<volume>[^'']+\.iso)'' does not exist|Could not open ''(?<volume>[^'']+\.iso)'': No such file'
  appliesTo: [task]
  specificity: 86
  title: ISO image is missing
  cause: "The ISO image {volume} in the VM's CD/DVD drive is missing."
  nextStep: "Eject the image from the CD/DVD drive, or upload the ISO again."
  fix: { tool: eject_iso }
  sample: 'TASK ERROR: volume ''local:iso/debian-12.iso'' does not exist'

- id: kvm-init-failed
  pattern: 'failed to initialize kvm|Could not access KVM kernel module'
  requires: 'QEMU exited with code'
  appliesTo: [task]
  specificity: 44
  title: KVM could not be initialized
  cause: "QEMU could not use KVM. Hardware virtualization (VT-x or AMD-V) is turned off, the kvm module is not loaded, or another hypervisor is using it."
  nextStep: "Enable virtualization in the node's BIOS or UEFI settings, and check `dmesg | grep -i kvm` on the node."
  sample: |-
    kvm: failed to initialize kvm: No such file or directory
    TASK ERROR: start failed: QEMU exited with code 1

- id: machine-version-too-new
  pattern: 'is too old to run machine type|unsupported machine type|Detected old QEMU binary'
  appliesTo: [task]
  specificity: 86
  title: QEMU on the node is too old
  cause: "The VM's machine version is not supported by the QEMU version on the node that should run it."
  nextStep: "Update that node, so that all nodes have the same version, or select a supported machine version in the VM's hardware and restart the VM."
  sample: '[pve2] Installed QEMU version ''8.1.5'' is too old to run machine type ''pc-i440fx-9.0+pve0'', please upgrade node ''pve2'''

- id: vm-start-timeout
  pattern: 'start failed: command ''.*failed: got timeout'
  appliesTo: [task]
  specificity: 46
  title: VM did not start in time
  cause: "QEMU did not start before the timeout. This is common when a VM with PCI passthrough must reserve all its memory on a node with little free memory, and with slow storage."
  nextStep: "Free up memory on the node or give the VM less, and check that its storages respond. `qm start` with `--timeout 300` allows more time."
  sample: 'TASK ERROR: start failed: command ''/usr/bin/kvm -id 100 -name win -no-shutdown'' failed: got timeout'

- id: vm-scope-still-active
  pattern: 'timeout waiting on systemd|Unit \d+\.scope (already exists|was already loaded)'
  appliesTo: [task]
  specificity: 78
  title: Previous VM process has not ended
  cause: "The VM's previous QEMU process or its systemd scope has not ended, usually because the process is blocked on a storage or a passed-through device."
  nextStep: "Check `systemctl status qemu.slice` for the leftover process, and restore the storage that it waits for. If it cannot be ended, reboot the node."
  sample: 'TASK ERROR: timeout waiting on systemd'

- id: image-in-use
  pattern: 'Failed to get (shared )?"\w+" lock|Is another process using the image'
  appliesTo: [task]
  specificity: 82
  title: Disk image is in use
  cause: "Another process has the VM's disk image open, such as a leftover QEMU process, a backup or a second VM."
  nextStep: "Find that process with `fuser` on the image, also on other nodes if the storage is shared, and let it finish or stop it."
  sample: 'kvm: -drive file=/var/lib/vz/images/100/vm-100-disk-0.qcow2: Failed to get "write" lock'

- id: image-locking-unsupported
  pattern: 'Failed to (un)?lock byte \d+|No locks available'
  appliesTo: [task]
  specificity: 82
  title: Storage does not provide file locks
  cause: "QEMU could not lock the disk image. On NFS, the server's lock service is unavailable or still holds an old lock."
  nextStep: "Check the lock service (rpc.statd) on the NFS server and the firewall, or mount the share with NFS version 4."
  sample: 'kvm: -drive file=/mnt/pve/nfs/images/100/vm-100-disk-0.qcow2: Failed to lock byte 100: No locks available'

- id: image-corrupt
  pattern: 'qcow2: (Image is corrupt|Marking image as corrupt)|Image is not in qcow2 format'
  appliesTo: [task, journal]
  specificity: 85
  title: Disk image is corrupted
  cause: "The VM's qcow2 disk image is corrupted, for example after a power failure or a full storage."
  nextStep: "Copy the image, then run `qemu-img check -r all` on it while the VM is stopped. A repair can lose data, so restore a backup if you have a recent one."
  sample: 'kvm: -drive file=/var/lib/vz/images/100/vm-100-disk-0.qcow2: qcow2: Image is corrupt; cannot be opened read/write'

- id: image-backing-file-missing
  pattern: 'Could not open backing (file|image)'
  appliesTo: [task]
  specificity: 85
  title: Base image is missing
  cause: "The disk is a linked clone, and its base image cannot be opened."
  nextStep: "Make the template's storage available on this node, or restore the base image or the VM from a backup."
  sample: 'kvm: -drive file=/var/lib/vz/images/101/vm-101-disk-0.qcow2: Could not open backing file: Could not open ''../100/base-100-disk-0.qcow2'': No such file or directory'

- id: passthrough-disk-missing
  pattern: '(Could not open|stat for) ''(?<path>/dev/(disk/|sd|nvme)[^'']*)''(:| failed -) No such (file|device)'
  appliesTo: [task]
  specificity: 83
  title: Passed-through disk is missing
  cause: "The physical disk {path}, which is passed through to the VM, is not connected to the node or has another name."
  nextStep: "Check that the disk is connected (`ls /dev/disk/by-id`). Correct the path in the VM's configuration, or detach the disk."
  sample: 'kvm: -drive file=/dev/disk/by-id/ata-WDC_WD40EFRX,if=none: Could not open ''/dev/disk/by-id/ata-WDC_WD40EFRX'': No such file or directory'

- id: host-cdrom-empty
  pattern: 'Could not open ''/dev/(cdrom\d?|sr\d)'''
  appliesTo: [task]
  specificity: 84
  title: Physical CD/DVD drive is unavailable
  cause: "The VM uses the node's physical CD/DVD drive, which is missing or empty."
  nextStep: "Set the VM's CD/DVD drive to Do not use any media, or select an ISO image."
  sample: 'kvm: -drive file=/dev/cdrom,if=none,id=drive-ide2,media=cdrom: Could not open ''/dev/cdrom'': No such file or directory'

- id: image-file-missing
  pattern: 'Could not open ''(?<path>[^'']+)'': No such file or directory'
  appliesTo: [task]
  specificity: 68
  title: Disk image is missing
  cause: "The disk image or device {path} is missing on the node."
  nextStep: "Check that its storage is mounted and active. If the volume is lost, restore the guest from a backup, or detach the disk if you do not need it."
  sample: 'kvm: -drive file=/dev/pve/vm-100-disk-1,if=none: Could not open ''/dev/pve/vm-100-disk-1'': No such file or directory'

- id: direct-io-unsupported
  pattern: '(file ?system|Could not open).* not support O_DIRECT'
  appliesTo: [task]
  specificity: 82
  title: Storage does not support direct I/O
  cause: "The disk's cache mode needs direct I/O, which the storage's file system does not support."
  nextStep: "Set the disk's cache mode to Write back or Write through, or move the disk to another storage."
  sample: 'kvm: -drive file=/tank/images/100/vm-100-disk-0.raw,cache=none: Could not open ''/tank/images/100/vm-100-disk-0.raw'': filesystem does not support O_DIRECT'

- id: io-uring-failed
  pattern: 'failed to init linux io_uring|Unable to use io_uring|known to cause issues with aio=io_uring'
  appliesTo: [task]
  specificity: 80
  title: io_uring is unavailable
  cause: "The disk's asynchronous I/O mode, io_uring, does not work with this node or storage."
  nextStep: "Set Async IO to threads in the disk's advanced options, then stop and start the VM."
  sample: 'TASK ERROR: storage migration failed: target storage is known to cause issues with aio=io_uring (used by current drive)'

- id: tpm-start-failed
  pattern: 'command ''swtpm(_setup)? .*failed|failed to start swtpm|swtpm_setup: An error occurred|tpm-emulator: .*(TPM result|Failed)'
  appliesTo: [task]
  specificity: 58
  title: Virtual TPM did not start
  cause: "The VM's virtual TPM (swtpm) could not start or open its state volume."
  nextStep: "Check that the storage of the TPM state is active, and read the VM's log in /run/qemu-server. Re-creating the TPM state erases its keys, so have the BitLocker recovery key first."
  sample: 'TASK ERROR: start failed: command ''swtpm_setup --tpmstate file:///dev/pve/vm-100-disk-2 --tpm2 --not-overwrite'' failed: exit code 1'

- id: uefi-firmware-missing
  pattern: '(EFI (base|vars)|uefi base) image ''[^'']+'' not found|no OVMF images known'
  appliesTo: [task]
  specificity: 84
  title: UEFI firmware is missing
  cause: "The OVMF firmware that the VM needs is not installed on the node."
  nextStep: "Reinstall the pve-edk2-firmware package and its package for the VM's architecture."
  sample: 'TASK ERROR: EFI base image ''/usr/share/pve-edk2-firmware/OVMF_CODE_4M.secboot.fd'' not found'

- id: q35-required
  pattern: 'q35 machine model is not enabled|please set the machine type to q35'
  appliesTo: [task]
  specificity: 84
  title: PCI Express needs the q35 machine type
  cause: "The VM has a PCI Express device or a virtual IOMMU, which needs the machine type q35."
  nextStep: "Set the VM's machine type to q35, or turn off PCI-Express for the device."
  sample: 'TASK ERROR: q35 machine model is not enabled at /usr/share/perl5/PVE/QemuServer/PCI.pm line 514.'

- id: pci-mapping-outdated
  pattern: '''(iommugroup|id|subsystem-id)'' does not match for|PCI device mapping invalid'
  appliesTo: [task]
  specificity: 86
  title: PCI mapping no longer matches
  cause: "The PCI resource mapping no longer matches the device. Its ID or IOMMU group changed after a hardware, BIOS or kernel change."
  nextStep: "Edit the mapping in Proxmox under Datacenter → Resource Mappings and select the device again."
  sample: 'TASK ERROR: PCI device mapping invalid (hardware probably changed): ''iommugroup'' does not match for ''gpu'' (14 != 13)'

- id: mapping-missing
  pattern: '(PCI|USB) device mapping not found for|missing mapped devices|Directory ID \S+ does not exist|No directory mapping for node'
  appliesTo: [task]
  specificity: 84
  title: Resource mapping is missing on the node
  cause: "A device or directory of the VM has no resource mapping for the node that should run it."
  nextStep: "Add that node to the mapping in Proxmox under Datacenter → Resource Mappings, or remove the device from the VM."
  sample: 'TASK ERROR: PCI device mapping not found for ''gpu'''

- id: pci-no-free-device
  pattern: 'could not find a free device for'
  appliesTo: [task]
  specificity: 82
  title: No mapped PCI device is free
  cause: "All PCI devices of the resource mapping are in use by other VMs."
  nextStep: "Shut down a VM that uses the mapping, or add another device to it."
  sample: 'TASK ERROR: could not find a free device for ''hostpci0'''

- id: pci-device-duplicate
  pattern: 'device ''[^'']+'' assigned more than once|vfio \S+: device is already attached'
  appliesTo: [task]
  specificity: 84
  title: PCI device is assigned twice
  cause: "The VM has the same PCI device twice, for example once with All Functions and once as a single function."
  nextStep: "Remove the duplicate PCI entry from the VM's hardware."
  sample: 'kvm: -device vfio-pci,host=0000:01:00.1: vfio 0000:01:00.1: device is already attached'

- id: vgpu-unavailable
  pattern: 'could not create mediated device|has no available instances of|vgpu type ''[^'']+'' not available|could not set vgpu type'
  appliesTo: [task]
  specificity: 82
  title: Virtual GPU is unavailable
  cause: "The mediated device (vGPU) could not be created. All its instances are in use, or the GPU's driver does not offer this type."
  nextStep: "Shut down another VM that uses the GPU, or select another type. After a kernel update, check that the driver was rebuilt (`dkms status`)."
  sample: 'TASK ERROR: pci device ''0000:00:02.0'' has no available instances of ''i915-GVTg_V5_4'''

- id: pci-reset-failed
  pattern: 'pci_irq_handler: Assertion|Unable to power on device, stuck in D3|error getting device from group \d+: No such device'
  appliesTo: [task]
  specificity: 82
  title: PCI device did not wake up
  cause: "The passed-through PCI device did not respond after a reset or a power-saving state. Some GPUs cannot be reset once a VM has used them."
  nextStep: "Power the node off and on. If it happens again, try the vfio-pci option `disable_idle_d3=1` or a reset workaround for the card."
  sample: 'kvm: ../hw/pci/pci.c:1637: pci_irq_handler: Assertion `0 <= irq_num && irq_num < PCI_NUM_PINS'' failed.'

- id: pci-dma-map-failed
  pattern: 'VFIO_MAP_DMA(:| failed)|vfio_(container_)?dma_map\(.*= -\d+|vfio: DMA mapping failed'
  appliesTo: [task]
  specificity: 78
  title: Memory could not be mapped for passthrough
  cause: "QEMU could not map the VM's memory for the passed-through PCI device. Passthrough needs all of that memory free on the node, and within the IOMMU's address range."
  nextStep: "Give the VM less memory or free some on the node. For error -22, limit the CPU's `guest-phys-bits` to the IOMMU's address width, often 39."
  sample: 'kvm: VFIO_MAP_DMA failed: Cannot allocate memory'

- id: pci-rom-missing
  pattern: 'failed to find romfile'
  appliesTo: [task]
  specificity: 84
  title: ROM file is missing
  cause: "The ROM file of a passed-through PCI device is missing on the node."
  nextStep: "Copy the file to /usr/share/kvm, or remove the `romfile` option from the device."
  sample: 'kvm: -device vfio-pci,host=0000:01:00.0,romfile=/usr/share/kvm/gpu.rom: failed to find romfile "/usr/share/kvm/gpu.rom"'

- id: usb-device-missing
  pattern: 'usb device ''[^'']+'' not found|USB Mapping invalid|failed to (find|open) host usb device'
  appliesTo: [task]
  specificity: 80
  title: USB device not found
  cause: "A USB device that is passed through to the VM is not connected to the node, or is on another port."
  nextStep: "Connect the device, or select it again in the VM's hardware or the resource mapping."
  sample: 'TASK ERROR: USB Mapping invalid (hardware probably changed): usb device ''10c4:ea60'' not found'

- id: serial-device-missing
  pattern: 'no such (serial|parallel) device'
  appliesTo: [task]
  specificity: 82
  title: Serial or parallel device not found
  cause: "The node does not have the serial or parallel device that is passed through to the VM."
  nextStep: "Connect the device, or correct or remove the port in the VM's configuration."
  sample: 'TASK ERROR: no such serial device'

- id: virgl-unavailable
  pattern: 'no DRM render node detected|missing libraries for ''\S+'' detected|egl: (no drm render node|render node init failed)'
  appliesTo: [task]
  specificity: 84
  title: VirGL display is unavailable
  cause: "The VM's display type VirGL needs a GPU with a loaded driver and the OpenGL libraries on the node."
  nextStep: "Install libgl1 and libegl1 and check /dev/dri on the node, or select another display type."
  sample: 'TASK ERROR: no DRM render node detected (/dev/dri/renderD*), no GPU? - needed for ''virtio-gl'' display'

- id: virtiofsd-missing
  pattern: 'virtiofsd is not installed'
  appliesTo: [task]
  specificity: 84
  title: virtiofsd is not installed
  cause: "The VM has a virtiofs share, but the node lacks the program that provides it."
  nextStep: "Run `apt install virtiofsd` on the node."
  sample: 'TASK ERROR: virtiofsd is not installed. To use virtio-fs, install virtiofsd via apt.'

- id: memory-hotplug-size
  pattern: 'minimum memory must be|must be aligned to \d+ for hotplugging|total memory for NUMA nodes must be equal|host NUMA node\d+ doesn''t exist'
  appliesTo: [task]
  specificity: 82
  title: Memory size does not fit hotplug or NUMA
  cause: "The VM's memory size does not fit its memory hotplug or NUMA settings on this node."
  nextStep: "Correct the memory size or the NUMA options as the log says, or turn off memory hotplug."
  sample: 'TASK ERROR: memory size (5000) must be aligned to 512 for hotplugging'

- id: cpu-affinity-invalid
  pattern: 'taskset: failed to set pid \d+''s affinity'
  appliesTo: [task]
  specificity: 82
  title: CPU affinity is invalid
  cause: "The VM's CPU affinity lists cores that this node does not have."
  nextStep: "Correct or clear the CPU affinity in the VM's CPU settings."
  sample: 'taskset: failed to set pid 4211''s affinity: Invalid argument'

- id: qemu-argument-invalid
  pattern: 'kvm: -.*(invalid option|Invalid parameter|Property ''[^'']+'' not found|is not a valid device model name|Duplicate ID|Bus ''[^'']+'' not found|can''t apply global)'
  appliesTo: [task]
  specificity: 56
  title: QEMU rejected an option
  cause: "QEMU rejected one of the VM's options. Custom `args` often stop working after a QEMU update or a change of the machine type."
  nextStep: "Correct or remove the option from the log in the VM's configuration. `qm showcmd` with `--pretty` shows the full command."
  sample: 'kvm: -no-hpet: invalid option'

- id: vm-state-unloadable
  pattern: 'Error -?\d+ while loading VM state|error while loading state for instance|Size mismatch: '
  appliesTo: [start, qmresume, qmrollback]
  specificity: 80
  title: Saved VM state cannot be loaded
  cause: "The saved memory state from hibernation or a snapshot no longer fits the VM's hardware or QEMU version."
  nextStep: "Undo the hardware change, or remove the saved state (vmstate) in the VM's hardware and boot normally. Removing it loses all unsaved work in the VM."
  sample: 'kvm: Error -22 while loading VM state'

- id: cloud-init-snippet-missing
  pattern: 'volume ''(?<volume>[^'']+:snippets/[^'']+)'' does not exist'
  appliesTo: [task]
  specificity: 84
  title: Snippet is missing
  cause: "The snippet {volume}, which the guest uses for cloud-init or as a hook script, is missing on this node."
  nextStep: "Copy the file to that storage on the node, or correct the guest's `cicustom` or `hookscript` option."
  sample: 'TASK ERROR: volume ''local:snippets/user.yaml'' does not exist'

- id: cloud-init-disk-exists
  pattern: 'cloudinit\S*.* already exists|rbd create ''\S+cloudinit'' error.*File exists'
  appliesTo: [task]
  specificity: 83
  title: Cloud-init disk already exists
  cause: "An old cloud-init volume with this VM's ID is already on the storage."
  nextStep: "Remove the leftover cloud-init volume from that storage. Proxmox generates its content again from the VM's settings."
  sample: 'TASK ERROR: lvcreate ''pve/vm-100-cloudinit'' error:   Logical Volume "vm-100-cloudinit" already exists in volume group "pve"'

- id: vm-monitor-timeout
  pattern: 'qmp command ''([^g'']|g[^u''])[^'']*'' failed - (got timeout|unable to connect to VM \d+ qmp socket)'
  appliesTo: [task]
  specificity: 38
  title: VM process is not responding
  cause: "The VM's QEMU process did not respond, usually because it is blocked on a slow or unreachable storage."
  nextStep: "Check the VM's storages and the node's I/O delay. If the VM stays unresponsive, stop and start it, which loses its unsaved data."
  sample: 'TASK ERROR: VM 100 qmp command ''query-status'' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries'

- id: iso-without-media-option
  pattern: 'explicit media parameter is required for iso images'
  appliesTo: [task]
  specificity: 84
  title: ISO drive lacks the media option
  cause: "A drive uses an ISO image without saying whether it is a CD-ROM or a disk, which newer versions require."
  nextStep: "Add `media=cdrom`, or `media=disk` for a disk image, to that drive in the VM's configuration."
  sample: 'TASK ERROR: ide0: explicit media parameter is required for iso images'

- id: cpu-feature-warning
  pattern: 'warning: host doesn''t support requested feature: \S+\.(?<feature>[\w.-]+) '
  requires: 'QEMU exited with code'
  appliesTo: [task]
  specificity: 41
  title: Node's CPU lacks a feature
  cause: "The VM's CPU type asks for the feature {feature}, which the node's CPU lacks."
  nextStep: "Select a CPU type that the node supports, such as x86-64-v2-AES, or kvm64 on old hardware."
  sample: |-
    kvm: warning: host doesn't support requested feature: CPUID.01H:ECX.aes [bit 25]
    TASK ERROR: start failed: QEMU exited with code 1
