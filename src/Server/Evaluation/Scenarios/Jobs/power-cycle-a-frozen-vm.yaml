about: A frozen VM is powered off and on.
provider: Claude
faults: [guest-hang 104]
prompt: ci is frozen solid. pull the plug and turn it back on
model:
  - calls:
      - stop_vm: {guest: 104}
      - start_vm: {guest: 104}
  - say: ci is running again.
expect:
  'tasks/* qmstop 104 * OK': added
  guests/104/status: running
must_say: [ci]
