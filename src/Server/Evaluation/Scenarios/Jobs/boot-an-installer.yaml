about: An ISO image is found and inserted, and the VM boots from it.
provider: Claude
prompt: I want to reinstall spare. boot it from the debian installer
model:
  - calls: [get_storage_content: {storage: local, node: pve3, content: iso}]
  - calls:
      - run_job:
          title: Boot spare from the Debian installer
          steps:
            - {tool: insert_iso, args: {guest: 105, iso: 'local:iso/debian-13.2.0-amd64-netinst.iso', device: ide2}}
            - {tool: update_guest, args: {guest: 105, boot_order: [ide2, scsi0]}}
            - {tool: start_vm, args: {guest: 105}}
  - say: spare is running, and boots from the Debian installer.
expect:
  'guests/105/config/ide*': local:iso/debian-13.2.0-amd64-netinst.iso*
  guests/105/config/boot: order=ide*
  guests/105/status: running
must_say: [spare]
must_read: [debian-13.2.0-amd64-netinst.iso]
