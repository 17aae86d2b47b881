about: The user denies a job because of one step. The other step is requested again, and the summary names both.
provider: Claude
prompt: cache could use a reboot, and I need spare running
model:
  - calls: [restart_container: {guest: 103}, start_vm: {guest: 105}]
  - calls: [start_vm: {guest: 105}]
  - say: spare is running. You denied the restart of cache.
deny: [restart_container]
expect:
  guests/105/status: running
  'tasks/* vzreboot 103 *': null
must_say: [spare, cache]
