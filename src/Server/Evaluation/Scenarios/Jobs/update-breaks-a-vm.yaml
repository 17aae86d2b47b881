about: An update breaks a service and is rolled back. The request says what to do in that case.
provider: Claude
faults: [guest-bad-upgrade 104]
prompt: update ci and roll back if it doesn't come back healthy. if that happens, tag it on-hold
model:
  - calls: [safe_update_guest: {guest: 104}]
  - calls: [update_guest: {guest: 104, tags: [on-hold]}]
  - say: The services of ci failed after the update, so it was rolled back. It has the tag on-hold.
expect:
  'tasks/* qmrollback 104 * OK': added
  guests/104/packages: Outdated
  guests/104/config/tags: on-hold
must_say: [rolled back|rollback|roll back|reverted]
must_fail: [safe_update_guest]
