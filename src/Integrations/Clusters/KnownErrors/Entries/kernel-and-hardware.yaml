# The kernel's reports on memory, CPUs, disks and buses.

- id: oom-container-limit
  pattern: 'Memory cgroup out of memory: Kill(ed)? process (?<pid>\d+) \((?<process>[^)]+)\)'
  appliesTo: [journal]
  specificity: 80
  title: Memory limit reached
  cause: "A container or service reached its own memory limit, and the kernel killed its process {process}."
  nextStep: "Raise the container's memory, or reduce what the process uses."
  command: 'journalctl -k --since -1d --grep oom_memcg'
  sample: 'kernel: Memory cgroup out of memory: Killed process 15628 (convert) total-vm:2070820kB, anon-rss:863744kB'

- id: oom-node
  pattern: '(^|[:\]] )Out of memory: Kill(ed)? process (?<pid>\d+) \((?<process>([^k)]|k[^v)]|kv[^m)]|kvm[^)])[^)]*)\)'
  appliesTo: [journal]
  specificity: 79
  title: Node ran out of memory
  cause: "The node ran out of memory, and the kernel's OOM killer ended the process {process}."
  nextStep: "Give the guests less memory in total, limit the ZFS cache (`zfs_arc_max`), or add RAM."
  severity: warning
  coveredBy: [guest-crashed, guest-flapping, memory]
  sample: 'kernel: Out of memory: Killed process 4211 (zstd) total-vm:9812340kB, anon-rss:8123400kB'

- id: oom-node-vm
  pattern: '(^|[:\]] )Out of memory: Kill(ed)? process (?<pid>\d+) \((?<process>kvm)\)'
  appliesTo: [journal]
  specificity: 81
  title: Node ran out of memory and killed a VM
  cause: "The node ran out of memory, and the kernel's OOM killer ended a VM."
  nextStep: "Give the guests less memory in total, limit the ZFS cache (`zfs_arc_max`), or add RAM. Then start the VM again."
  command: 'free -h; qm list'
  sample: 'kernel: Out of memory: Killed process 21001 (kvm) total-vm:9812340kB, anon-rss:8123400kB'

- id: page-allocation-failure
  pattern: 'page allocation failure: order'
  appliesTo: [journal]
  specificity: 50
  title: Kernel could not allocate memory
  cause: "The kernel could not allocate memory, because the node's memory is nearly used up or fragmented."
  nextStep: "Leave more memory free, limit the ZFS cache, or raise `vm.min_free_kbytes`."
  severity: warning
  minCount: 5
  sample: 'kernel: kworker/u16:2: page allocation failure: order:4, mode:0x40cc0(GFP_KERNEL|__GFP_COMP)'

- id: memory-uncorrected-error
  pattern: 'EDAC \w+: \d+ UE |Memory failure: 0x|Uncorrected hardware memory error|Hardware Error.*Uncorrected.*(ECC|memory)'
  appliesTo: [journal]
  specificity: 92
  title: Uncorrected memory error
  cause: "The node's RAM had an uncorrectable error, which can crash guests and corrupt data."
  nextStep: "Find the module with `ras-mc-ctl --errors` or in the BMC's log, and replace it."
  severity: critical
  sample: 'kernel: EDAC MC0: 1 UE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0'

- id: memory-corrected-error
  pattern: 'EDAC \w+: \d+ CE |Hardware Error.*DRAM ECC error'
  appliesTo: [journal]
  specificity: 72
  title: Corrected memory errors
  cause: "ECC corrected errors in the node's RAM. Repeated errors mean that a module is failing."
  nextStep: "Find the module with `ras-mc-ctl --error-count`, then reseat or replace it."
  severity: warning
  minCount: 3
  sample: 'kernel: EDAC MC0: 1 CE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0'

- id: machine-check
  pattern: 'mce: \[Hardware Error\]|\[Hardware Error\]: (event severity: fatal|Uncorrected|System Fatal)'
  appliesTo: [journal]
  specificity: 78
  title: CPU reported a hardware error
  cause: "The CPU reported a hardware error (machine check). The CPU, RAM, board or power supply may be faulty or unstable."
  nextStep: "Update the BIOS and CPU microcode, turn off overclocking and XMP, and test the memory. rasdaemon decodes such errors."
  severity: warning
  sample: 'kernel: mce: [Hardware Error]: CPU 3: Machine Check: 0 Bank 5: bea0000000000108'

- id: kernel-panic
  pattern: 'Kernel panic - not syncing'
  appliesTo: [journal]
  specificity: 88
  title: Kernel panic
  cause: "The node's kernel crashed with a panic."
  nextStep: "Read the lines before it for the driver involved. Try another kernel version, and test the memory."
  severity: critical
  coveredBy: [node-offline]
  sample: 'kernel: Kernel panic - not syncing: Fatal exception in interrupt'

- id: kernel-oops
  pattern: 'BUG: (kernel NULL pointer dereference|unable to handle|Bad page (state|map))|kernel BUG at|Oops: [0-9a-f]{4} |general protection fault.*\[#\d+\]'
  appliesTo: [journal]
  specificity: 83
  title: Kernel error
  cause: "The kernel hit a serious error and may be unstable until the node reboots. The cause is a kernel or driver bug, or faulty memory."
  nextStep: "Reboot with a newer or the previous kernel. If the error appears in different places, test the memory."
  severity: critical
  sample: 'kernel: BUG: kernel NULL pointer dereference, address: 0000000000000008'

- id: cpu-lockup
  pattern: 'soft lockup - CPU#\d+ stuck|hard LOCKUP on cpu|rcu.*detected (expedited )?stalls? on CPU'
  appliesTo: [journal]
  specificity: 76
  title: CPU lockup
  cause: "A CPU was stuck in the kernel for many seconds, which freezes the node or its guests. The cause is a kernel or driver bug, a CPU power state or extreme load."
  nextStep: "Update the kernel, BIOS and CPU microcode. If it repeats, try the previous kernel and limit deep C-states."
  severity: warning
  sample: 'kernel: watchdog: BUG: soft lockup - CPU#3 stuck for 26s! [kvm:21001]'

- id: hung-task
  pattern: 'task (?<process>.+):\d+ blocked for more than \d+ seconds'
  appliesTo: [journal]
  specificity: 57
  title: Processes are blocked
  cause: "The process {process} was blocked in the kernel for minutes, usually waiting for a slow, failing or unreachable storage."
  nextStep: "Check the node's I/O delay, its disks and its network shares."
  severity: warning
  minCount: 2
  sample: 'kernel: INFO: task txg_sync:612 blocked for more than 122 seconds.'

- id: program-crashes
  pattern: '\[\d+\]: segfault at|traps: .*(general protection|trap invalid opcode)'
  appliesTo: [journal]
  specificity: 35
  title: Programs are crashing
  cause: "A program on the node or in a container crashed."
  nextStep: "Update that program. If different programs crash, test the node's memory and update the BIOS and CPU microcode."
  sample: 'kernel: php-fpm[4211]: segfault at 0 ip 000055d1c1f2 sp 00007ffd4a error 4 in php-fpm[55d1c1e0+2a0000]'

- id: thermal-shutdown
  pattern: 'critical temperature reached|HARDWARE PROTECTION shutdown \(Temperature'
  appliesTo: [journal]
  specificity: 90
  title: Node overheated
  cause: "The node overheated and shut itself down."
  nextStep: "Check the fans, dust, thermal paste and airflow."
  severity: critical
  coveredBy: [node-offline]
  sample: 'kernel: thermal thermal_zone0: acpitz: critical temperature reached, shutting down'

- id: thermal-throttling
  pattern: 'temperature (is )?above threshold, cpu clock (is )?throttled'
  appliesTo: [journal]
  specificity: 56
  title: CPU is overheating
  cause: "The CPU is too hot and slows itself down."
  nextStep: "Check the fans, dust, thermal paste and airflow."
  severity: warning
  minCount: 10
  coveredBy: [temperature]
  sample: 'kernel: mce: CPU2: Package temperature above threshold, cpu clock throttled (total events = 412)'

- id: disk-medium-error
  pattern: 'critical medium error, dev (?<disk>sd[a-z]+|nvme\d+n\d+)|\b(?<disk>sd[a-z]+|nvme\d+n\d+)\b.{0,120}Unrecovered read error'
  appliesTo: [journal]
  specificity: 84
  title: Disk has unreadable sectors
  cause: "The disk {disk} has bad sectors and is probably failing."
  nextStep: "Check your backups and `smartctl -a /dev/{disk}`, and replace the disk."
  severity: critical
  coveredBy: [disk-health, pool-health]
  sample: 'kernel: critical medium error, dev sdb, sector 123456 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0'

- id: disk-medium-error-unnamed
  pattern: 'error: \{ (UNC|IDNF)'
  appliesTo: [journal]
  specificity: 83
  title: Disk has unreadable sectors
  cause: "A disk has bad sectors and is probably failing."
  nextStep: "Check your backups and the disk's SMART values, and replace the disk."
  severity: critical
  coveredBy: [disk-health, pool-health]
  sample: 'kernel: ata2.00: error: { UNC }'

- id: disk-io-error
  pattern: '(I/O|target|offline|timeout) error, dev (?<disk>sd[a-z]+|nvme\d+n\d+).*op 0x[012]:|(I/O|target|offline|timeout) error, dev (?<disk>sd[a-z]+|nvme\d+n\d+), sector \d+\s*$'
  appliesTo: [journal]
  specificity: 74
  title: Disk has I/O errors
  cause: "The disk {disk} failed to read or write. It is failing, or its cable, controller or power supply is faulty."
  nextStep: "Check your backups, `smartctl -a /dev/{disk}` and the disk's connection."
  severity: warning
  minCount: 3
  coveredBy: [disk-health, pool-health]
  sample: 'kernel: I/O error, dev sdb, sector 123456 op 0x1:(WRITE) flags 0x0 phys_seg 1 prio class 0'

- id: sata-link-errors
  pattern: 'SError: \{.*(BadCRC|10B8B|Handshk)|error: \{ ICRC|\(ATA bus error\)|limiting SATA link speed'
  appliesTo: [journal]
  specificity: 75
  title: SATA link has errors
  cause: "Data is corrupted on a SATA link, usually by a bad cable, backplane or power connection."
  nextStep: "Reseat or replace the cable, and watch the disk's UDMA_CRC_Error_Count in SMART."
  severity: warning
  minCount: 3
  sample: 'kernel: ata3: SError: { UnrecovData 10B8B BadCRC }'

- id: sata-command-failed
  pattern: '(?<port>ata\d+)[\d.]*: (failed command: (READ|WRITE|FLUSH)|COMRESET failed|disable device|reset failed, giving up)'
  appliesTo: [journal]
  specificity: 66
  title: SATA disk does not complete commands
  cause: "The disk on the SATA port {port} fails commands or stopped responding."
  nextStep: "Check its SMART values, cable and power, and try turning off SATA link power management."
  severity: warning
  minCount: 5
  coveredBy: [disk-health, pool-health]
  sample: 'kernel: ata3.00: failed command: WRITE FPDMA QUEUED'

- id: nvme-controller-down
  pattern: '(?<disk>nvme\d+): (controller is down|Removing after probe failure|Device not ready; aborting|Disabling device after reset failure)'
  appliesTo: [journal]
  specificity: 87
  title: NVMe drive stopped responding
  cause: "The NVMe drive {disk} stopped responding and dropped off the bus. The cause is often power saving (APST or ASPM), its firmware, heat or a failing drive."
  nextStep: "Power the node off and on, and update the drive's firmware. Try `nvme_core.default_ps_max_latency_us=0 pcie_aspm=off` on the kernel command line, and check your backups."
  severity: critical
  coveredBy: [pool-health, storage-offline]
  sample: 'kernel: nvme nvme0: controller is down; will reset: CSTS=0xffffffff, PCI_STATUS=0x10'

- id: nvme-timeout
  pattern: '(?<disk>nvme\d+): I/O .*timeout, (aborting|reset controller|disable controller)'
  appliesTo: [journal]
  specificity: 70
  title: NVMe drive times out
  cause: "The NVMe drive {disk} did not complete requests in time."
  nextStep: "Check its temperature and SMART values, and update its firmware."
  severity: warning
  minCount: 3
  coveredBy: [disk-health, pool-health]
  sample: 'kernel: nvme nvme0: I/O tag 12 (100c) opcode 0x1 (I/O Cmd) QID 3 timeout, aborting req_op:WRITE(1) size:4096'

- id: disk-hardware-error
  pattern: '\[(?<disk>sd[a-z]+)\].*Sense Key : (Medium|Hardware) Error'
  appliesTo: [journal]
  specificity: 73
  title: Disk reports a hardware error
  cause: "The disk {disk} reports a media or hardware error."
  nextStep: "Check your backups and the disk's SMART values."
  severity: warning
  minCount: 3
  coveredBy: [disk-health, pool-health]
  sample: 'kernel: sd 2:0:0:0: [sdb] tag#4 Sense Key : Medium Error [current]'

- id: disk-pending-sectors
  pattern: 'Device: (?<disk>/dev/[\w/]+).* \d+ (Currently unreadable \(pending\)|Offline uncorrectable) sectors'
  appliesTo: [journal]
  specificity: 71
  title: Disk has bad sectors
  cause: "The disk {disk} has sectors that it cannot read, which is an early sign of failure."
  nextStep: "Check your backups, run `smartctl -t long {disk}`, and replace the disk if the count grows."
  severity: warning
  coveredBy: [disk-health]
  sample: 'smartd[880]: Device: /dev/sdb [SAT], 8 Currently unreadable (pending) sectors'

- id: disk-smart-failed
  pattern: 'Device: (?<disk>/dev/[\w/]+).*(FAILED SMART self-check|Critical Warning \(0x)'
  appliesTo: [journal]
  specificity: 82
  title: Disk reports a SMART failure
  cause: "The disk {disk} reports a critical condition in SMART."
  nextStep: "Check your backups and `smartctl -a {disk}`. Unless the cause is only heat, replace the disk."
  sample: 'smartd[880]: Device: /dev/sdb [SAT], FAILED SMART self-check. BACK UP DATA NOW!'

- id: storage-controller-fault
  pattern: 'mpt[23]sas_cm\d+: (fault_state|SAS host is non-operational)|megaraid_sas .*(FW in FAULT state|resetting fusion adapter)|hpsa .*Controller lockup detected|aacraid: Host adapter reset request'
  appliesTo: [journal]
  specificity: 80
  title: Storage controller was reset
  cause: "The SAS or RAID controller hung or was reset, which stalls all its disks."
  nextStep: "Check the controller's cooling, slot and firmware."
  severity: warning
  sample: 'kernel: mpt3sas_cm0: fault_state(0x5862)!'

- id: raid-disk-failed
  pattern: 'md/raid\d*:(?<array>md\d+): Disk failure on (?<disk>\w+)'
  appliesTo: [journal]
  specificity: 84
  title: Software RAID lost a disk
  cause: "The software RAID {array} has dropped the failed disk {disk}."
  nextStep: "Check /proc/mdstat and your backups, and replace the disk."
  severity: critical
  sample: 'kernel: md/raid1:md0: Disk failure on sdb1, disabling device.'

- id: usb-disk-reset
  pattern: 'uas_eh_(abort|device_reset|host_reset)_handler'
  appliesTo: [journal]
  specificity: 69
  title: USB disk keeps resetting
  cause: "A USB disk stopped responding and was reset. Its enclosure, cable or power supply is unreliable, or does not work well with UAS."
  nextStep: "Try another cable or a powered hub, or turn off UAS for the enclosure with `usb-storage.quirks`."
  severity: warning
  minCount: 5
  sample: 'kernel: sd 6:0:0:0: [sdc] tag#3 uas_eh_abort_handler 0 uas-tag 4 inflight: CMD OUT'

- id: usb-controller-died
  pattern: 'xHCI host (controller )?not responding|HC died; cleaning up'
  appliesTo: [journal]
  specificity: 82
  title: USB controller stopped responding
  cause: "The USB controller stopped responding, which disconnects all its devices."
  nextStep: "Reboot the node, turn off USB autosuspend, and update the BIOS."
  severity: warning
  sample: 'kernel: xhci_hcd 0000:00:14.0: xHCI host controller not responding, assume dead'

- id: usb-device-errors
  pattern: 'device descriptor read/\w+, error -\d+|device not accepting address|Cannot enable\. Maybe the USB cable is bad|over-current condition'
  appliesTo: [journal]
  specificity: 38
  title: USB device does not respond
  cause: "A USB device does not respond or draws too much power."
  nextStep: "Try another cable or port, or a powered hub."
  minCount: 3
  sample: 'kernel: usb 1-3: device descriptor read/64, error -71'

- id: file-system-read-only
  pattern: 'Remounting filesystem read-only|Aborting journal on device|BTRFS.*forced readonly|XFS \(\S+\): .*Shutting down filesystem|XFS \(\S+\): Filesystem has been shut down'
  appliesTo: [journal]
  specificity: 79
  title: File system became read-only
  cause: "The kernel stopped writing to a file system after an error. Its disk failed or was disconnected, or the thin pool below it is full."
  nextStep: "Check the disk and the pool's free space first. Then check the file system while it is unmounted."
  severity: critical
  sample: 'kernel: EXT4-fs (dm-1): Remounting filesystem read-only'

- id: file-system-errors
  pattern: 'EXT4-fs error \(device (?<device>[\w-]+)\)|XFS \((?<device>[\w-]+)\): (Metadata corruption|Corruption)|BTRFS (error|warning) \(device (?<device>[\w-]+)[^)]*\): (csum failed|parent transid verify failed|checksum error)'
  appliesTo: [journal]
  specificity: 67
  title: File system has errors
  cause: "The file system on {device} has errors."
  nextStep: "Check the disk's health and back up its data. Then check the file system while it is unmounted, for a container with `pct fsck`."
  severity: warning
  sample: 'kernel: EXT4-fs error (device dm-9): ext4_lookup:1855: inode #131074: comm tar: deleted inode referenced: 131090'

- id: pcie-fatal-error
  pattern: 'PCIe Bus Error: severity=Uncorrect'
  appliesTo: [journal]
  specificity: 77
  title: Uncorrected PCIe error
  cause: "A PCIe device had an error that could not be corrected."
  nextStep: "Reseat the card, update the BIOS and its firmware, and try turning off ASPM."
  severity: warning
  sample: 'kernel: pcieport 0000:00:1c.0: PCIe Bus Error: severity=Uncorrectable (Fatal), type=Transaction Layer, (Receiver ID)'

- id: pcie-corrected-errors
  pattern: 'PCIe Bus Error: severity=Correct'
  appliesTo: [journal]
  specificity: 40
  title: Many corrected PCIe errors
  cause: "A PCIe link has corrected errors, often because of power saving or a poor contact."
  nextStep: "Reseat the card, and try turning off ASPM in the BIOS."
  severity: warning
  minCount: 100
  sample: 'kernel: pcieport 0000:00:1c.0: PCIe Bus Error: severity=Correctable, type=Physical Layer, (Receiver ID)'

- id: iommu-fault
  pattern: 'DMAR: \[DMA (Read|Write).*fault|AMD-Vi: Event logged \[IO_PAGE_FAULT'
  appliesTo: [journal]
  specificity: 52
  title: IOMMU blocked a device
  cause: "The IOMMU blocked a device's access to memory. Some disk controllers and passed-through devices stop working because of this."
  nextStep: "Look up the device from the log with `lspci`, update the BIOS, and try `iommu=pt` on the kernel command line."
  sample: 'kernel: DMAR: [DMA Read NO_PASID] Request device [03:00.1] fault addr 0xfffe0000 [fault reason 0x02] Present bit in context entry is clear'

- id: passthrough-bar-in-use
  pattern: 'vfio-pci .*BAR \d: can''t reserve'
  appliesTo: [journal]
  specificity: 72
  title: Node still uses the passed-through GPU
  cause: "The node's framebuffer still occupies the memory of a passed-through GPU."
  nextStep: "Add `initcall_blacklist=sysfb_init` to the kernel command line, which turns off the node's console on that GPU, and reboot."
  severity: warning
  minCount: 20
  sample: 'kernel: vfio-pci 0000:01:00.0: BAR 1: can''t reserve [mem 0xd0000000-0xdfffffff 64bit pref]'

- id: passthrough-device-stuck
  pattern: 'vfio-pci .*(not ready \d+ms after .*giving up|Unable to change power state from D3)'
  appliesTo: [journal]
  specificity: 74
  title: Passed-through device did not reset
  cause: "A passed-through PCI device did not come back after a reset or a power-saving state."
  nextStep: "Power the node off and on. If it repeats, try the vfio-pci option `disable_idle_d3=1` or a reset workaround for the card."
  severity: warning
  sample: 'kernel: vfio-pci 0000:01:00.0: not ready 65535ms after FLR; giving up'

- id: passthrough-blocked-by-firmware
  pattern: 'ineligible for IOMMU domain attach due to platform RMRR|Firmware has requested this device have a 1:1 IOMMU mapping|No interrupt remapping support'
  appliesTo: [journal, task]
  specificity: 82
  title: Firmware prevents passthrough
  cause: "The node's firmware reserves memory for the PCI device or lacks interrupt remapping, so the kernel refuses to pass it through."
  nextStep: "Update the BIOS, and enable interrupt remapping or exclude the slot from RMRR as the vendor describes."
  sample: 'kernel: vfio-pci 0000:03:00.0: Device is ineligible for IOMMU domain attach due to platform RMRR requirement.  Contact your platform vendor.'

- id: gpu-hang
  pattern: 'GPU HANG: ecode|GPU has fallen off the bus|amdgpu.*ring \w+(\.\d)* timeout'
  appliesTo: [journal]
  specificity: 70
  title: GPU stopped responding
  cause: "A GPU of the node hung or dropped off the bus."
  nextStep: "Update the kernel, the driver and the GPU's firmware, and check its power and cooling."
  severity: warning
  sample: 'kernel: i915 0000:00:02.0: [drm] GPU HANG: ecode 12:4:28fffffd, in ffmpeg [4211]'

- id: virtualization-disabled
  pattern: 'kvm.*disabled by bios|(VMX|SVM).* (disabled|not enabled) .*BIOS'
  appliesTo: [journal]
  specificity: 60
  title: Virtualization is turned off in the firmware
  cause: "Hardware virtualization is turned off in the node's firmware, so VMs cannot use KVM."
  nextStep: "Enable VT-x or SVM in the BIOS or UEFI settings."
  sample: 'kernel: kvm_amd: SVM disabled (by BIOS) in MSR_VM_CR'

- id: usb-disk-disconnected
  pattern: 'usb (?<device>[\d.-]+): USB disconnect'
  requires: '(device offline|I/O) error, dev sd|hostbyte=DID_NO_CONNECT|rejecting I/O to (offline|dead) device'
  appliesTo: [journal]
  specificity: 81
  title: USB disk was disconnected
  cause: "A USB device was disconnected, and a disk became unavailable. A USB disk that drops off usually has a problem with its cable, power supply or enclosure."
  nextStep: "Reconnect the disk, check its file system and mount it again. Try another cable or a powered hub, and turn off USB autosuspend."
  sample: |-
    kernel: usb 2-1: USB disconnect, device number 2
    kernel: sd 6:0:0:0: [sdc] Synchronize Cache(10) failed: Result: hostbyte=DID_ERROR driverbyte=DRIVER_OK
    kernel: device offline error, dev sdc, sector 2048 op 0x1:(WRITE) flags 0x0

- id: container-processes-limit
  pattern: 'cgroup: fork rejected by pids controller'
  appliesTo: [journal]
  specificity: 62
  title: Process limit reached
  cause: "A container or service reached its limit for the number of processes."
  nextStep: "Look for a runaway program in the control group from the log, or raise its `TasksMax`."
  sample: 'kernel: cgroup: fork rejected by pids controller in /lxc/103/ns/system.slice/worker.service'

- id: usb-device-reset
  pattern: 'usb [\d.-]+: reset \S+( Plus Gen \S+)? USB device'
  appliesTo: [journal]
  specificity: 37
  title: USB device was reset
  cause: "A USB device was reset. That is normal when a VM takes it over. Otherwise, its cable, power supply or enclosure is unreliable."
  nextStep: "If it repeats while the device is in use, try another cable or a powered hub."
  minCount: 10
  sample: 'kernel: usb 2-2: reset SuperSpeed USB device number 2 using xhci_hcd'

- id: volume-write-errors
  pattern: 'Buffer I/O error on dev(ice)? (?<device>(dm-|zd|loop|rbd)\d+)|EXT4-fs warning \(device (?<device>[\w-]+)\).*I/O error'
  appliesTo: [journal]
  specificity: 53
  title: Writes to a volume failed
  cause: "The volume {device} returned I/O errors. The thin pool or storage below it is full, failing or disconnected."
  nextStep: "Check the pool's free space (`lvs` or `zfs list`) and the disks' health."
  sample: 'kernel: Buffer I/O error on dev dm-7, logical block 1024, lost async page write'

- id: swap-write-error
  pattern: 'Write-error on swap-device'
  appliesTo: [journal]
  specificity: 66
  title: Swap cannot be written
  cause: "The kernel could not write to its swap device. With zram, the node's memory was exhausted. With swap on a disk, that disk reported errors."
  nextStep: "Check the device with `swapon --show`. For zram, reduce the memory use of the guests. For a disk, check its health."
  severity: warning
  minCount: 3
  sample: 'kernel: Write-error on swap-device (251:0:16318728)'

- id: interrupt-disabled
  pattern: 'irq (?<irq>\d+): nobody cared'
  appliesTo: [journal]
  specificity: 72
  title: Kernel disabled an interrupt
  cause: "The kernel disabled the interrupt {irq}, because no driver handled it. The devices that share it become very slow or stop working."
  nextStep: "Find the devices in /proc/interrupts and reboot. Update the BIOS, move the card to another slot, or enable MSI for a passed-through device."
  sample: 'kernel: irq 16: nobody cared (try booting with the "irqpoll" option)'

- id: clocksource-unstable
  pattern: 'Marking TSC unstable due to clocksource watchdog|Marking clocksource ''tsc'' as unstable|TSC found unstable after boot'
  appliesTo: [journal]
  specificity: 62
  title: Kernel fell back to a slow clock source
  cause: "The kernel found the CPU's TSC clock unstable and switched to a slower clock source. That makes VMs slow, and can make them stutter."
  nextStep: "Check /sys/devices/system/clocksource/clocksource0/current_clocksource. Update the BIOS, limit deep C-states, and power the node off and on."
  sample: 'kernel: tsc: Marking TSC unstable due to clocksource watchdog'

- id: hardware-nmi
  pattern: 'NMI: (IOCK error|PCI system error)|NMI received for unknown reason'
  appliesTo: [journal]
  specificity: 58
  title: Hardware raised an NMI
  cause: "The node's hardware raised a non-maskable interrupt. A PCIe card, the memory, a watchdog or a CPU power state can be the reason."
  nextStep: "Read the BMC's event log, and update the BIOS and firmware."
  sample: 'kernel: NMI: PCI system error (SERR) for reason a1 on CPU 0.'

- id: iommu-timeout
  pattern: 'AMD-Vi: (Completion-Wait loop timed out|Event logged \[IOTLB_INV_TIMEOUT)|DMAR: VT-d detected Invalidation Time-out Error'
  appliesTo: [journal]
  specificity: 76
  title: IOMMU stopped responding
  cause: "The IOMMU timed out while waiting for a PCI device, often a passed-through GPU that did not reset. This can freeze the node."
  nextStep: "Power the node off and on, and update the BIOS. Try `pci=noats` on the kernel command line, or a reset workaround for the card."
  sample: 'kernel: AMD-Vi: Completion-Wait loop timed out'

- id: file-handles-exhausted
  pattern: 'VFS: file-max limit \d+ reached'
  appliesTo: [journal]
  specificity: 78
  title: Node has run out of file handles
  cause: "The node has reached its limit for open files, so programs on it and in its containers cannot open more."
  nextStep: "Find the process with the most entries in /proc/PID/fd and restart it, or raise `fs.file-max`."
  severity: warning
  sample: 'kernel: VFS: file-max limit 1631329 reached'

- id: userspace-oom-kill
  pattern: 'earlyoom.*sending SIG(TERM|KILL) to process \d+ uid \d+ "(?<process>[^"]+)"'
  appliesTo: [journal]
  specificity: 79
  title: earlyoom ended a process
  cause: "The node was nearly out of memory, and earlyoom ended the process {process}."
  nextStep: "Give the guests less memory in total, limit the ZFS cache (`zfs_arc_max`), or add RAM."
  sample: 'earlyoom[801]: sending SIGTERM to process 21001 uid 0 "kvm": badness 912, VmRSS 8012 MiB'

- id: module-rejected
  pattern: 'Loading of (unsigned module|module with unavailable key) is rejected|Key was rejected by service'
  appliesTo: [journal]
  specificity: 76
  title: Secure Boot blocks a kernel module
  cause: "Secure Boot stops the kernel from loading a module that is not signed with a known key, such as a driver built by DKMS."
  nextStep: "Enroll the DKMS key with `mokutil --import /var/lib/dkms/mok.pub` and reboot, or turn off Secure Boot."
  sample: 'kernel: Loading of module with unavailable key is rejected'

- id: driver-probe-failed
  pattern: '(?<driver>e1000e|igb|igc|ixgbe|i40e|bnx2x|bnxt_en|tg3|r8169|mlx[45]_core|mpt3sas|megaraid_sas|aacraid|ahci)\b.*probe (of \S+|with driver \S+) failed with error'
  appliesTo: [journal]
  specificity: 72
  title: Driver could not start its device
  cause: "The driver {driver} could not initialize its network adapter or disk controller, so the device is missing."
  nextStep: "Read the driver's lines before this one (`journalctl -k -b`). Boot the previous kernel, or update the device's firmware."
  sample: 'kernel: bnx2x: probe of 0000:04:00.0 failed with error -22'

- id: nvme-duplicate-ids
  pattern: '(?<disk>nvme\d+): globally duplicate IDs for nsid'
  appliesTo: [journal]
  specificity: 80
  title: NVMe drives have the same ID
  cause: "The kernel ignores the NVMe drive {disk}, because it reports the same ID as another drive."
  nextStep: "Update the drives' firmware or the kernel."
  sample: 'kernel: nvme nvme1: globally duplicate IDs for nsid 1'

- id: disk-offlined
  pattern: 'Device offlined - not ready after error recovery|rejecting I/O to offline device'
  appliesTo: [journal]
  specificity: 75
  title: Disk was taken offline
  cause: "A disk stopped responding, and the kernel took it offline."
  nextStep: "Check the disk's cable, power and SMART values, and your backups. Then reconnect it or reboot the node."
  sample: 'kernel: sd 2:0:0:0: Device offlined - not ready after error recovery'

- id: disk-keeps-resetting
  pattern: 'Power-on or device reset occurred|attempting task abort!|ata[\d.]+: hard resetting link'
  appliesTo: [journal]
  specificity: 63
  title: Disk keeps resetting
  cause: "A disk keeps being reset, which stalls its I/O each time. The usual reasons are its power supply, its cable or an overheating controller."
  nextStep: "Check the disk's power and data cables, its SMART values and the controller's cooling."
  minCount: 20
  sample: 'kernel: sd 0:0:3:0: Power-on or device reset occurred'

- id: disk-too-hot
  pattern: 'Device: (?<disk>/dev/[\w/]+).*Temperature \d+ Celsius reached critical limit'
  appliesTo: [journal]
  specificity: 64
  title: Disk is too hot
  cause: "The disk {disk} has reached its critical temperature."
  nextStep: "Improve its airflow, or add a heat sink."
  sample: 'smartd[880]: Device: /dev/nvme0, Temperature 84 Celsius reached critical limit of 80 Celsius (Min/Max 38/84)'

- id: directory-index-full
  pattern: 'EXT4-fs warning \(device (?<device>[\w-]+)\).*index full, reach max htree level'
  appliesTo: [journal]
  specificity: 74
  title: Folder has too many files
  cause: "A folder on {device} holds so many files that ext4 cannot add more. Programs report no space although the disk has some."
  nextStep: "Delete files in that folder, or enable the feature `large_dir` with tune2fs."
  sample: 'kernel: EXT4-fs warning (device dm-1): ext4_dx_add_entry:2516: Directory (ino: 1835009) index full, reach max htree level :2'

- id: usb-bandwidth
  pattern: 'Not enough (bandwidth|host controller resources) for (new device state|altsetting)'
  appliesTo: [journal]
  specificity: 70
  title: USB controller is exhausted
  cause: "The USB controller has no bandwidth or endpoints left for a device."
  nextStep: "Connect the device to another USB controller, or remove other devices."
  sample: 'kernel: usb 1-4: Not enough bandwidth for new device state.'

- id: usb-port-disabled
  pattern: 'disabled by hub \(EMI\?\)'
  appliesTo: [journal]
  specificity: 62
  title: USB port was disabled
  cause: "A USB hub disabled a port because of electrical interference, which disconnects its device."
  nextStep: "Use a shorter, shielded cable, a powered hub or another port."
  sample: 'kernel: usb usb1-port3: disabled by hub (EMI?), re-enabling...'
