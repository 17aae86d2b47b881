about: An update needs the approval passphrase, and a second change follows it.
provider: Claude
prompt: get the packages in ci up to date. oh and it should come up by itself when the node boots
model:
  - calls:
      - safe_update_guest: {guest: 104}
      - update_guest: {guest: 104, onboot: true}
  - say: ci is up to date, and starts at boot.
expect:
  guests/104/packages: Upgraded
  guests/104/config/onboot: 1
must_say: [ci]
