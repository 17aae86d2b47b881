# Shutting down, stopping, rebooting and removing guests.

- id: shutdown-agent-not-running
  pattern: 'QEMU Guest Agent is not running|command ''guest-(ping|shutdown)'' failed'
  requires: 'VM quit/powerdown failed'
  appliesTo: [task]
  specificity: 74
  title: Guest agent did not answer the shutdown
  cause: "The VM did not shut down. Its QEMU guest agent option is on, but the agent is not installed or not running in the VM."
  nextStep: "Install and start qemu-guest-agent in the VM, or turn off the option so that Proxmox uses ACPI. Stop powers the VM off and loses unsaved data."
  fix: { tool: stop_vm }
  sample: |-
    QEMU Guest Agent is not running - VM 100 qmp command 'guest-ping' failed - got timeout
    TASK ERROR: VM quit/powerdown failed - got timeout

- id: shutdown-ignored
  pattern: 'VM quit/powerdown failed'
  appliesTo: [task]
  specificity: 66
  title: VM did not shut down
  cause: "The VM did not shut down before the timeout. Its operating system ignored the ACPI request, is still shutting down or hangs."
  nextStep: "Check the console, and install the QEMU guest agent or allow a longer timeout. Stop powers the VM off and loses unsaved data."
  fix: { tool: stop_vm }
  sample: 'TASK ERROR: VM quit/powerdown failed - got timeout'

- id: shutdown-vm-paused
  pattern: 'VM is paused - cannot shutdown'
  appliesTo: [task]
  specificity: 80
  title: VM is paused
  cause: "A paused VM cannot react to a shutdown request."
  nextStep: "Resume the VM, then shut it down."
  sample: 'TASK ERROR: VM is paused - cannot shutdown'

- id: container-did-not-stop
  pattern: 'container did not stop|command ''lxc-stop .*failed'
  appliesTo: [task]
  specificity: 66
  title: Container did not stop
  cause: "The container did not shut down before the timeout. A service in it is slow to stop, or a process is blocked on an unreachable share."
  nextStep: "Check the container's console and its network mounts, or allow a longer timeout. Stop ends all its processes and loses unsaved data."
  sample: 'TASK ERROR: command ''lxc-stop -n 103 --nokill --timeout 60'' failed: exit code 1'

- id: suspend-with-passthrough
  pattern: 'cannot suspend VM to disk due to passed-through PCI|State blocked by non-migratable device|VFIO migration is not supported'
  appliesTo: [task]
  specificity: 84
  title: VM with passthrough cannot be suspended
  cause: "The VM has a passed-through or other device whose state cannot be saved, which rules out hibernation, snapshots with RAM and live migration."
  nextStep: "Shut the VM down first, or take the snapshot without RAM."
  sample: 'TASK ERROR: cannot suspend VM to disk due to passed-through PCI device(s), which lack the possibility to save/restore their internal state'

- id: remove-linked-clones
  pattern: 'is still in use by linked clone'
  appliesTo: [task]
  specificity: 84
  title: Template has linked clones
  cause: "Linked clones still depend on this template's disk."
  nextStep: "Move the clones' disks to another storage, which makes them independent, before you remove the template."
  sample: 'TASK ERROR: base volume ''local-lvm:base-9000-disk-0'' is still in use by linked cloned'

- id: remove-guest-running
  pattern: 'is running - destroy failed|unable to destroy CT \d+ - container is running'
  appliesTo: [task]
  specificity: 80
  title: Guest is still running
  cause: "A running guest cannot be removed."
  nextStep: "Shut the guest down first."
  sample: 'TASK ERROR: VM 100 is running - destroy failed'

- id: remove-guest-referenced
  pattern: 'unable to remove (VM|CT) \d+ - used in HA resources|There is a replication job ''[^'']+'' for guest'
  appliesTo: [task]
  specificity: 80
  title: Guest is used by HA or replication
  cause: "An HA resource or a replication job still refers to the guest."
  nextStep: "Remove the HA resource or the job first, or select Purge from job configurations."
  sample: 'TASK ERROR: unable to remove VM 100 - used in HA resources and purge parameter not set.'

- id: hot-unplug-failed
  pattern: 'error on hot-unplugging device|can''t unplug (device|bootdisk)'
  appliesTo: [task]
  specificity: 74
  title: Guest did not release the device
  cause: "The VM's operating system did not release the device, because it is in use or hotplug is not supported."
  nextStep: "Unmount or disable the device in the VM, or shut the VM down. Then try again."
  sample: 'TASK ERROR: error on hot-unplugging device ''scsi1'' - still busy in guest?'
