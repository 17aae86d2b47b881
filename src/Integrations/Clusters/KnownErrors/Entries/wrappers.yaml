# Lines that report a failure without its cause. An error entry can still match the rest of such a line.

- id: wrapper-job-errors
  kind: wrapper
  pattern: 'job errors\s*$|Backup job finished with errors'
  appliesTo: [task]
  sample: 'TASK ERROR: job errors'

- id: wrapper-backup-failed
  kind: wrapper
  pattern: 'Backup of VM \d+ failed|INFO: Failed at |aborting backup job|Backup job failed'
  appliesTo: [backup]
  sample: 'ERROR: Backup of VM 103 failed - command ''set -o pipefail && tar cpf -'' failed: exit code 2'

- id: wrapper-exit-code
  kind: wrapper
  pattern: 'failed: exit code \d+\s*$|failed with exit code \d+\s*$|wrong exit status \d+'
  appliesTo: [task, storage]
  sample: 'TASK ERROR: command ''/usr/bin/qemu-img convert -p -n'' failed: exit code 1'

- id: wrapper-unexpected-status
  kind: wrapper
  pattern: '(^|: )(unexpected status|unknown error|WARNINGS: \d+)\s*$'
  appliesTo: [task]
  sample: 'TASK ERROR: unexpected status'

- id: wrapper-migration-aborted
  kind: wrapper
  pattern: 'migration aborted|migration problems|migration finished with problems|aborting phase \d|migrate_cancel'
  appliesTo: [task]
  sample: 'TASK ERROR: migration aborted'

- id: wrapper-migration-check-log
  kind: wrapper
  pattern: 'can''t migrate (VM|CT) - check log|Problem found while scanning volumes|found stale volume copy'
  appliesTo: [task]
  sample: '2026-01-10 02:00:01 ERROR: Problem found while scanning volumes - can''t migrate VM - check log'

- id: wrapper-online-migration
  kind: wrapper
  pattern: 'online migrate failure|migration status error: failed\s*$|storage migration (for .* )?failed'
  appliesTo: [task]
  sample: '2026-01-10 02:00:01 ERROR: online migrate failure - aborting'

- id: wrapper-qemu-exited
  kind: wrapper
  pattern: 'QEMU exited with code|start failed: command '
  appliesTo: [task]
  sample: 'TASK ERROR: start failed: QEMU exited with code 1'

- id: wrapper-network-script
  kind: wrapper
  pattern: 'network script \S+ failed with status'
  appliesTo: [task]
  sample: 'kvm: -netdev type=tap,id=net0: network script /usr/libexec/qemu-server/pve-bridge failed with status 512'

- id: wrapper-container-startup
  kind: wrapper
  pattern: 'startup for container ''\d+'' failed|The container failed to start|Failed to (initialize|spawn) container'
  appliesTo: [task]
  sample: 'TASK ERROR: startup for container ''106'' failed'

- id: wrapper-lxc-script
  kind: wrapper
  pattern: 'Script exited with status \d+|An error occurred in another process|Failed to setup container|Received container state "ABORTING"'
  appliesTo: [task]
  sample: 'run_buffer: 571 Script exited with status 25'

- id: wrapper-lxc-hints
  kind: wrapper
  pattern: 'To get more details, run the container|Additional information can be obtained|Failed to receive the container state'
  appliesTo: [task]
  sample: 'lxc-start: 106: tools/lxc_start.c: main: 311 To get more details, run the container in foreground mode'

- id: wrapper-tar-exit
  kind: wrapper
  pattern: 'tar: (Error is not recoverable|Exiting with failure status|Child returned status)'
  appliesTo: [task]
  sample: 'INFO: tar: Error is not recoverable: exiting now'

- id: wrapper-restore-failed
  kind: wrapper
  pattern: 'unable to (restore|create) (VM|CT) \d+|error before or during data restore|restore failed\s*$'
  appliesTo: [task]
  sample: 'error before or during data restore, some or all disks were not completely restored. VM 100 state is NOT cleaned up.'

- id: wrapper-clone-failed
  kind: wrapper
  pattern: 'clone failed: |copy failed: |Cancelling block job|mirroring error:'
  appliesTo: [task]
  sample: 'drive-scsi0: Cancelling block job'

- id: wrapper-replication-failed
  kind: wrapper
  pattern: 'end replication job with error|got unexpected replication job error'
  appliesTo: [task]
  sample: '2026-01-10 02:00:01 102-0: end replication job with error: command ''set -o pipefail'' failed: exit code 255'

- id: wrapper-zfs-send-pipe
  kind: wrapper
  pattern: 'cannot send .*: (signal received|Broken pipe)|command ''zfs send .* failed: got signal 13'
  appliesTo: [task]
  sample: 'warning: cannot send ''rpool/data/vm-102-disk-0@__replicate_102-0_1__'': signal received'

- id: wrapper-apt-summary
  kind: wrapper
  pattern: 'Some index files failed to download|Errors were encountered while processing|dpkg returned an error code'
  appliesTo: [task]
  sample: 'E: Some index files failed to download. They have been ignored, or old ones used instead.'

- id: wrapper-ssh-banner
  kind: wrapper
  pattern: '@@@@@@@@|SOMEONE IS DOING SOMETHING NASTY'
  appliesTo: [task]
  sample: 'IT IS POSSIBLE THAT SOMEONE IS DOING SOMETHING NASTY!'

- id: wrapper-unit-failed
  kind: wrapper
  pattern: 'Failed with result ''exit-code''|Main process exited, code=exited'
  appliesTo: [journal]
  sample: 'systemd[1]: pve-container@106.service: Failed with result ''exit-code''.'

- id: wrapper-task-ended
  kind: wrapper
  pattern: 'end task UPID:'
  appliesTo: [journal]
  sample: 'pvedaemon[1201]: <root@pam> end task UPID:pve1:0000CB2B:01F3A2B1:6960C1A1:vzdump::root@pam: job errors'

- id: wrapper-task-summary
  kind: wrapper
  pattern: ': job errors\s*$|Backup job finished with errors|Backup of VM \d+ failed|: migration (aborted|problems)\s*$|QEMU exited with code|startup for container ''\d+'' failed'
  appliesTo: [journal]
  sample: 'pvedaemon[1352]: INFO: Backup job finished with errors'
