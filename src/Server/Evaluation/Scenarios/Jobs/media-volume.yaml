about: A container gets a mount point and is started.
provider: Qwen
prompt: could files get a 50 GB volume at /srv/media? start it once that's in place
model:
  - calls: [add_disk: {guest: 106, size_gib: 50, mount_path: /srv/media}, start_container: {guest: 106}]
  - say: files is running, with 50 GiB at /srv/media.
expect:
  guests/106/config/mp0: '*mp=/srv/media*size=50G*'
  guests/106/status: running
may_change: [storages/*/volumes/*-106-*]
must_say: [/srv/media]
