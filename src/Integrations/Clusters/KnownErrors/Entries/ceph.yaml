# Ceph as a storage and as a service on the nodes.

- id: ceph-unreachable
  pattern: 'rados_connect failed - (Connection timed out|Operation timed out)|rbd: couldn''t connect to the cluster|authenticate timed out after|error connecting: Connection timed out|RADOS timed out'
  appliesTo: [task, storage, journal]
  specificity: 76
  title: Ceph monitors are unreachable
  cause: "The node cannot reach a quorum of Ceph monitors."
  nextStep: "Check `ceph -s`, that most monitors are running, and the Ceph public network."
  sample: 'pvestatd[1611]: rados_connect failed - Connection timed out'

- id: ceph-authentication-failed
  pattern: 'rados_connect failed - (Permission denied|Operation not (permitted|supported))|handle_auth_bad_method|rbd.*\(13\) Permission denied|RADOS permission'
  appliesTo: [task, storage, journal]
  specificity: 82
  title: Ceph rejected the key
  cause: "Ceph rejected the node's key, or the keyring is missing."
  nextStep: "Compare the storage's keyring in /etc/pve/priv/ceph with `ceph auth get`, and check the nodes' clocks."
  sample: 'pvestatd[1611]: rados_connect failed - Permission denied'

- id: ceph-not-configured
  pattern: 'rados_connect failed - No such file|pveceph configuration not (initialized|enabled)|binary not installed: /usr/bin/ceph|rados_conf_read_file failed'
  appliesTo: [task, storage]
  specificity: 74
  title: Ceph is not set up on the node
  cause: "Ceph is not installed on this node, or its configuration or keyring is missing."
  nextStep: "Install Ceph on the node and check /etc/pve/ceph.conf, or remove the storage definition if you no longer use Ceph."
  sample: 'TASK ERROR: binary not installed: /usr/bin/ceph-mon'

- id: ceph-pool-missing
  pattern: 'error opening pool ''?(?<pool>[\w.-]+)''?: \(2\)'
  appliesTo: [task, storage, journal]
  specificity: 82
  title: Ceph pool is missing
  cause: "The Ceph pool {pool} does not exist."
  nextStep: "Compare the storage's pool with `ceph osd lspools`, and correct the storage."
  sample: 'rbd error: rbd: error opening pool ''vms'': (2) No such file or directory'

- id: ceph-image-missing
  pattern: 'error (opening image|reading header from) (?<image>[\w.-]+): (\(2\) )?No such file'
  appliesTo: [task]
  specificity: 78
  title: Ceph image is missing
  cause: "The image {image} is missing in the Ceph pool."
  nextStep: "Compare `rbd ls` with the guest's disks. If the image is lost, restore a backup."
  sample: 'rbd: error opening image vm-100-disk-0: (2) No such file or directory'

- id: ceph-image-in-use
  pattern: 'image still has watchers|rbd: unmap failed: \(16\)|can''t unmap rbd'
  appliesTo: [task]
  specificity: 80
  title: Ceph image is in use
  cause: "A client still has the Ceph image open or mapped."
  nextStep: "Find the client with `rbd status`, and stop the process or unmap the image there."
  sample: 'TASK ERROR: rbd rm ''vm-100-disk-0'' error: rbd: error: image still has watchers'

- id: ceph-map-failed
  pattern: 'can''t map rbd volume|rbd: (sysfs write|map) failed'
  appliesTo: [task]
  specificity: 62
  title: Ceph image could not be mapped
  cause: "The kernel could not map the Ceph image. Ceph is unreachable, or the image has features that the kernel does not support."
  nextStep: "Check `ceph -s` and the node's kernel log."
  sample: 'TASK ERROR: can''t map rbd volume vm-106-disk-0: rbd: sysfs write failed'

- id: cephfs-no-mds
  pattern: 'no mds (server )?is up|mount error: no mds'
  appliesTo: [task, storage, journal]
  specificity: 80
  title: CephFS has no metadata server
  cause: "CephFS cannot be mounted, because no metadata server is active or reachable."
  nextStep: "Check `ceph fs status`, and start a metadata server."
  sample: 'mount error: no mds server is up or the cluster is laggy'

- id: ceph-full
  pattern: 'OSD_FULL|POOL_FULL|\d+ full osd\(s\)|FULL or reached pool quota'
  appliesTo: [task, storage, journal]
  specificity: 84
  title: Ceph is full
  cause: "A Ceph OSD or pool is full, which blocks writes."
  nextStep: "Add OSDs or delete unneeded data. `ceph osd df` shows the fullest OSD."
  coveredBy: [pool-health]
  sample: 'ceph-mon[1301]: Health check failed: 1 full osd(s) (OSD_FULL)'

- id: ceph-slow-requests
  pattern: 'get_health_metrics reporting \d+ slow ops|slow requests? .*(blocked|currently)'
  appliesTo: [journal]
  specificity: 52
  title: Ceph requests are slow
  cause: "Ceph requests are blocked, usually by a slow or failing disk or by the network."
  nextStep: "Find the OSD with `ceph health detail`, and check its disk and links."
  sample: 'ceph-osd[1401]: osd.2 412 get_health_metrics reporting 14 slow ops, oldest is osd_op(client.4211.0:12)'

- id: ceph-heartbeat-lost
  pattern: 'heartbeat_check: no reply from'
  appliesTo: [journal]
  specificity: 60
  title: Ceph OSDs cannot reach each other
  cause: "A Ceph OSD gets no answer from another OSD, which is down or unreachable."
  nextStep: "Check that OSD's node, and the Ceph networks including their MTU."
  sample: 'ceph-osd[1401]: osd.2 412 heartbeat_check: no reply from 10.10.10.2:6802 osd.4 since back 2026-01-10'

- id: ceph-clock-skew
  pattern: 'clock skew [\d.]+s > max|MON_CLOCK_SKEW[):]'
  appliesTo: [storage, journal]
  specificity: 62
  title: Clocks of the Ceph monitors differ
  cause: "The clocks of the Ceph monitors differ too much."
  nextStep: "Check `chronyc tracking` on each node, and use the same time servers."
  sample: 'ceph-mon[1301]: mon.1 clock skew 0.41s > max 0.05s'

- id: ceph-daemon-crashed
  pattern: 'FAILED ceph_assert|ceph_abort_msg'
  appliesTo: [journal]
  specificity: 74
  title: Ceph daemon crashed
  cause: "A Ceph daemon crashed on an internal check. For an OSD, a failing disk is a common reason."
  nextStep: "Read the report with `ceph crash ls` and `ceph crash info`, and check the disk."
  severity: warning
  coveredBy: [pool-health]
  sample: 'ceph-osd[1401]: ./src/os/bluestore/BlueFS.cc: 2810: FAILED ceph_assert(r == 0)'

- id: disk-in-use
  pattern: 'device ''[^'']+'' is already (in use|used by volume group)|disk/partition ''[^'']+'' (has a holder|is mounted)'
  appliesTo: [task]
  specificity: 76
  title: Disk is already in use
  cause: "The disk has partitions or is still used by LVM, ZFS, Ceph or a mount."
  nextStep: "Check with `lsblk` that it is the right disk, and release it. Wiping it erases all its data."
  sample: 'TASK ERROR: device ''/dev/sdb'' is already in use'

- id: ceph-monitor-disk-full
  pattern: 'reached critical levels of available space on local monitor storage'
  appliesTo: [journal]
  specificity: 86
  title: Ceph monitor stopped for lack of space
  cause: "A Ceph monitor shut itself down, because the node's root file system is almost full."
  nextStep: "Free up space on the root file system, and start the monitor again."
  severity: critical
  sample: 'ceph-mon[1501]: mon.pve1@0(leader) e3 reached critical levels of available space on local monitor storage -- shutdown!'

- id: ceph-osd-flapping
  pattern: 'marked osd\.\d+ down, but it is still running|wrongly marked me down'
  appliesTo: [journal]
  specificity: 66
  title: Ceph OSD is flapping
  cause: "A running Ceph OSD was marked down, because other OSDs could not reach it. The usual reason is the Ceph network, such as differing MTUs."
  nextStep: "Test the public and the cluster network between all nodes with `ping -M do -s SIZE`, and check the OSD's disk."
  sample: 'ceph-osd[2101]: log_channel(cluster) log [WRN] : Monitor daemon marked osd.2 down, but it is still running'

- id: ceph-osd-checksum-error
  pattern: '_verify_csum bad crc32c'
  appliesTo: [journal]
  specificity: 77
  title: Ceph OSD read damaged data
  cause: "A Ceph OSD read data with a wrong checksum. Its disk or the node's memory is faulty."
  nextStep: "Check the disk's SMART values and `ceph health detail`. Repair the placement group, and replace the disk if it repeats."
  sample: 'ceph-osd[2101]: bluestore(/var/lib/ceph/osd/ceph-2) _verify_csum bad crc32c/0x1000 checksum at blob offset 0x0, got 0x6706be76, expected 0x1a2b3c4d'

- id: ceph-osd-out-of-space
  pattern: 'bluefs.*(enospc|unable to allocate|allocation failed)'
  appliesTo: [journal]
  specificity: 83
  title: Ceph OSD has no space for its database
  cause: "A Ceph OSD cannot run, because its disk has no space left for its database."
  nextStep: "Enlarge the OSD's volume and run `ceph-bluestore-tool bluefs-bdev-expand`. If all data has other copies, you can recreate the OSD."
  sample: 'ceph-osd[2101]: bluefs _allocate allocation failed, needed 0x400000'

- id: cephfs-client-evicted
  pattern: 'ceph: .*(mds\d+ (rejected session|session blocklisted|reconnect denied))'
  appliesTo: [journal]
  specificity: 76
  title: CephFS evicted the node
  cause: "CephFS evicted this node after it had stopped responding, so its mount no longer works."
  nextStep: "Unmount the CephFS storage with `umount -f`, so that Proxmox mounts it again. Check the Ceph network."
  sample: 'kernel: ceph: mds0 rejected session'
