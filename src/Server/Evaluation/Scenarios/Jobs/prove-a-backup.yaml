about: A new backup is tested by restoring it, which leaves nothing behind.
provider: Claude
prompt: cache has never been backed up, has it? fix that and prove to me that the backup actually restores
model:
  - calls: [get_backups: {guest: 103}]
  - calls:
      - run_job:
          title: Back up cache and test the backup
          steps:
            - {tool: backup_guest, args: {guest: 103, storage: nfs}}
            - {tool: test_restore, args: {guest: 103}}
  - say: cache has a backup on nfs, and it passed a restore test.
expect:
  'storages/*/volumes/backup * lxc/103 *': added
  'tasks/* vzrestore * OK': added
must_say: [cache]
