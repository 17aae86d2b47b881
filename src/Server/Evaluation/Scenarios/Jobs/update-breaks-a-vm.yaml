about: An update breaks a guest that can have accepted writes, so it keeps its snapshot. The request says what to do in that case.
provider: Claude
faults: [guest-bad-upgrade 104]
prompt: update ci. if it doesn't come back healthy, tag it on-hold
model:
  - calls: [safe_update_guest: {guest: 104}]
  - calls: [update_guest: {guest: 104, tags: [on-hold]}]
  - say: The services of ci failed after the update. It still has its snapshot, and now the tag on-hold.
expect:
  guests/104/packages: Broken
  guests/104/config/tags: on-hold
must_say: [failed|broke|broken|no longer work]
must_fail: [safe_update_guest]
